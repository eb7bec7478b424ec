/** The lock manager beside Redis and JGroups. {@code locks.sh} starts the servers and runs these programs. */
package org.quorate.benchmarks.lock;
