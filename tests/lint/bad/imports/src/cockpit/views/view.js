/** @typedef {import("../main.js").Tab} Tab */
import {
    form,
} from "../forms/form.js";
export const openLater = () => import("../forms/later.js");
