/** The verdict of a CI run. It depends on the JDK alone, so that it runs from source even if the build has failed. */
package org.quorate.systemtest.ci;
