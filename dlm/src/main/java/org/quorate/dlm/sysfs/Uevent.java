package org.quorate.dlm.sysfs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;
import java.util.Optional;
import org.quorate.dlm.kernel.KernelEvent;

/** A notice of the kernel about one of its objects: a heading, and variables that each end with a zero byte. */
record Uevent(List<String> fields) {
    static Uevent parse(byte[] datagram) {
        return new Uevent(List.of(new String(datagram, ISO_8859_1).split("\0")));
    }

    /** The mount or unmount that it announces; empty for all other notices. */
    Optional<KernelEvent> event() {
        return value("LOCKSPACE").filter(_ -> fields.contains("SUBSYSTEM=dlm")).flatMap(lockspace ->
                switch (value("ACTION").orElse("")) {
                    case "online" -> Optional.of(new KernelEvent.MountBegan(lockspace));
                    case "offline" -> Optional.of(new KernelEvent.UnmountBegan(lockspace,
                            !value("RELEASE_RECOVER").orElse("0").equals("0")));
                    default -> Optional.empty();
                });
    }

    private Optional<String> value(String variable) {
        return fields.stream().skip(1).filter(field -> field.startsWith(variable + "=")).findFirst()
                .map(field -> field.substring(variable.length() + 1));
    }
}
