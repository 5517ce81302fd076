/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/converters.h"

#include <dlfcn.h>
#include <glib.h>
#include <gnu/libc-version.h>
#include <stdint.h>

/* Those of WHATWG Encoding, by the names that http-charset.c gives to iconv. */
static const char *const web_charsets[] = { "WINDOWS-1251", "WINDOWS-1250", "WINDOWS-1252", "WINDOWS-1253",
        "WINDOWS-1254", "WINDOWS-1255", "WINDOWS-1256", "WINDOWS-1257", "WINDOWS-1258", "ISO-8859-2",
        "ISO-8859-3", "ISO-8859-4", "ISO-8859-5", "ISO-8859-6", "ISO-8859-7", "ISO-8859-8", "ISO-8859-10",
        "ISO-8859-13", "ISO-8859-14", "ISO-8859-15", "ISO-8859-16", "KOI8-R", "KOI8-U", "IBM866",
        "MACINTOSH", "MACCYRILLIC", "CP874", "GB18030", "BIG5-HKSCS", "CP932", "EUC-JP-MS", "ISO-2022-JP",
        "CP949", "UTF-16LE", "UTF-16BE", NULL };

static bool can_convert(const char *name) {
        GIConv converter = g_iconv_open("UTF-8", name);

        if ((intptr_t) converter == -1)
                return false;
        (void) g_iconv_close(converter);
        return true;
}

void converters_use_bundled(void) {
        g_autofree char *libraries = NULL, *converters = NULL;
        Dl_info libc;

        if (!dladdr(gnu_get_libc_version(), &libc))
                return;
        libraries = g_path_get_dirname(libc.dli_fname);
        converters = g_build_filename(libraries, "converters", NULL);
        if (g_file_test(converters, G_FILE_TEST_IS_DIR))
                (void) g_setenv("GCONV_PATH", converters, /* overwrite= */ TRUE);
}

const char *converters_find_missing(void) {
        for (const char *const *name = web_charsets; *name; name++)
                if (!can_convert(*name))
                        return *name;
        return NULL;
}

bool converter_is_missing(const char *name) {
        g_autofree char *upper = g_ascii_strup(name, -1);

        /* Any other name may be an alias. Modules are installed together, so one of them is a sample. */
        return g_strv_contains(web_charsets, upper) || !can_convert(web_charsets[0]);
}
