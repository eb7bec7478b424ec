/** {@code quorate service}: the orders to one service, and the edits of its part of cluster.conf. */
package org.quorate.tools.admin.service;
