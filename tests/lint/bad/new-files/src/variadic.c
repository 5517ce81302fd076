#include <stdarg.h>

int first(int n, ...) {
        va_list ap;

        va_start(ap, n);
        return va_arg(ap, int);
}
