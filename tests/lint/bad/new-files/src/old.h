#define OLD_TWICE(x) x * 2
