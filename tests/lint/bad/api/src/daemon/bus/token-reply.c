static void reply(GString *json, const Method *method, bool is_first) {
        g_string_append_c(json, '{');
        g_string_append(json, (is_first ? "" : ","));
        g_string_append_printf(json, "\"total\":%u", 1);
        if (g_str_equal(method->name, "RemoveCheck"))
                return;
        /* These are allowed: g_string_new("{") */
        g_string_append(json, "the path /{name}, or \"none\"");
        (void) g_strsplit(json->str, ",", -1);
}
