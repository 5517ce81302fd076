int same(int a) {
        return a == a;
}
