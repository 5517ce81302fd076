int old(void) {
        int *nothing = 0;

        return *nothing;
}
