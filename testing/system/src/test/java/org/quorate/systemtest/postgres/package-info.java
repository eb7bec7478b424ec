/** The agent {@code postgres} and its supervisor on real servers, with the test in rgmanager's place. */
package org.quorate.systemtest.postgres;
