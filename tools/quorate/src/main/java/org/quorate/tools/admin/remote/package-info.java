/** Runs shell commands on nodes: directly on this one, through ssh on the others. It needs no running cluster. */
package org.quorate.tools.admin.remote;
