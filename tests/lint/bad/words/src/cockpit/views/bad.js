// A comment is not for users: "the relay".
const quote = /["'`]/, half = total / 2, tone = "notice", ladder = el("p", { class: "small notice" }, why.ladder);
const label = entry("Told", names.join(", ") || "nobody");
const long = "The message was refused for " +
    "good.";
const nested = `Sent ${news.length} to ${isMail ? "the relay" : `{${relay}}`}. Start anew.`;
