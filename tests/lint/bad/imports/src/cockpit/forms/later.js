import { openLater } from "../views/view.js";
