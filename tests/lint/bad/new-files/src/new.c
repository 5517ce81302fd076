#include "old.h"

int read_nothing(void) {
        int *nothing = 0;

        return *nothing;
}
