/**
 * The essentials of a node: the addresses, disks, directories and units that it lives on, and that no resource may
 * therefore name. The validator refuses such a resource, and rgmanager leaves it alone if a stored file has it.
 *
 * <p><b>Knows:</b> {@code config}, and this machine's names, mounts and disks. <b>Must not know:</b> daemons, agents,
 * what runs where.
 */
package org.quorate.essential;
