/* A comment is not for users: "the relay". */
const char quote = '"', *key = "leader", *file = "Cannot open register.db.";
const char *error = "The message was refused for "
                    "good.";
