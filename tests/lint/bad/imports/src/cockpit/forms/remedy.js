import * as forms from "./form.js";
