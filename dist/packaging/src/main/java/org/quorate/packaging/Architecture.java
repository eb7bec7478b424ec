package org.quorate.packaging;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** The processor that a package is for. It is read from the package's native code, which may be cross-compiled. */
enum Architecture {
    ANY(-1, "all", "noarch"),
    AMD64(62, "amd64", "x86_64"),
    ARM64(183, "arm64", "aarch64"),
    PPC64LE(21, "ppc64el", "ppc64le"),
    RISCV64(243, "riscv64", "riscv64"),
    S390X(22, "s390x", "s390x"),
    LOONG64(258, "loong64", "loongarch64");

    // The header of elf(5).
    private static final byte[] MAGIC = {0x7f, 'E', 'L', 'F'};
    private static final int BYTE_ORDER_OFFSET = 5;
    private static final int BIG_ENDIAN = 2;
    private static final int MACHINE_OFFSET = 18;

    private final int machine;
    private final String deb;
    private final String rpm;

    Architecture(int machine, String deb, String rpm) {
        this.machine = machine;
        this.deb = deb;
        this.rpm = rpm;
    }

    /** {@link #ANY} for a file that is no native code. */
    static Architecture of(byte[] file) {
        if (file.length < MACHINE_OFFSET + Short.BYTES || Arrays.mismatch(file, MAGIC) != MAGIC.length) {
            return ANY;
        }
        var order = file[BYTE_ORDER_OFFSET] == BIG_ENDIAN ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN;
        int number = Short.toUnsignedInt(ByteBuffer.wrap(file).order(order).getShort(MACHINE_OFFSET));
        return Arrays.stream(values()).filter(known -> known.machine == number).findFirst().orElseThrow(() ->
                new IllegalArgumentException("ELF machine " + number + " is unknown; add it to Architecture"));
    }

    String deb() {
        return deb;
    }

    /** The name that rpm and uname(1) use. */
    String rpm() {
        return rpm;
    }
}
