/** What applications may rely on: the lock client in {@link org.quorate.api.dlm}. */
package org.quorate.api;
