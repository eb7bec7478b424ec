/** The ccs command of RHEL 6. Its options, messages and exit codes are kept, because scripts depend on them. */
package org.quorate.conga.ccs;
