/** {@code quorate postgres}: the settings of a replicated database, and the orders to its instances. */
package org.quorate.tools.admin.postgres;
