/** Quorate on virtual machines with a real kernel, which namespaces cannot stand in for. */
package org.quorate.systemtest.vm;
