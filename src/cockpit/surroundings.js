// SPDX-License-Identifier: LGPL-2.1-or-later
// The only place that asks where the page runs. types.d.ts describes the interface.

import { inContainer } from "./surroundings/container.js";
import { onHost } from "./surroundings/host.js";

const settings = cockpit.manifests.quptime?.service; // packaging/container/quptime-cockpit adds them

/** @type {Surroundings} */
export const surroundings = settings ? inContainer(settings) : onHost();
