// A kernel module that writes through a null pointer when it is loaded.
#include <linux/module.h>

// Volatile, or the compiler would replace the write by a trap.
static int *volatile nowhere;

static int __init oops_init(void)
{
    *nowhere = 1;
    return 0;
}

module_init(oops_init);
MODULE_DESCRIPTION("Causes an oops");
MODULE_LICENSE("Apache-2.0");
