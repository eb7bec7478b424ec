package org.quorate.essential;

import java.net.InetAddress;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.config.exclusive.ExclusiveObject;
import org.quorate.config.xml.Addresses;

/**
 * Something on a machine that a resource takes control of.
 *
 * @param value in one spelling for all that the text alone shows to be the same
 */
public record Claim(Kind kind, String value) {
    /** What a resource can name. */
    public enum Kind { ADDRESS, DEVICE, VOLUME_GROUP, MOUNT_POINT, UNIT, SCRIPT }

    /**
     * The claims of a resource; none if nothing is known of its agent.
     *
     * @param type       the name of its element, in any letter case
     * @param parameters gives the empty text for an absent one
     */
    public static List<Claim> of(String type, UnaryOperator<String> parameters) {
        String agent = type.equalsIgnoreCase("ocf") ? "ocf:" + parameters.apply("type") : type.toLowerCase(Locale.ROOT);
        Stream<Claim> claims = switch (agent) {
            case "ip" -> address(parameters.apply("address")).stream();
            case "ocf:IPaddr", "ocf:IPaddr2" -> address(parameters.apply("ip")).stream();
            case "ocf:IPv6addr" -> address(parameters.apply("ipv6addr")).stream();
            case "fs", "clusterfs" ->
                Stream.of(device(parameters.apply("device")), path(Kind.MOUNT_POINT, parameters.apply("mountpoint")));
            case "netfs" -> Stream.of(path(Kind.MOUNT_POINT, parameters.apply("mountpoint")));
            case "ocf:Filesystem" ->
                Stream.of(device(parameters.apply("device")), path(Kind.MOUNT_POINT, parameters.apply("directory")));
            case "ocf:Raid1" -> Stream.of(parameters.apply("raiddev").split(" ")).map(Claim::device);
            case "ocf:mdraid" -> Stream.of(device(parameters.apply("md_dev")));
            case "lvm" -> Stream.of(new Claim(Kind.VOLUME_GROUP, parameters.apply("vg_name")));
            case "ocf:LVM" -> Stream.of(new Claim(Kind.VOLUME_GROUP, parameters.apply("volgrpname")));
            case "ocf:LVM-activate" -> Stream.of(new Claim(Kind.VOLUME_GROUP, parameters.apply("vgname")));
            case "systemd" -> Stream.of(unit(parameters.apply("unit")));
            case "script" -> Stream.of(path(Kind.SCRIPT, parameters.apply("file")));
            default -> Stream.empty();
        };
        return claims.filter(claim -> !claim.value.isEmpty()).toList();
    }

    /** Empty unless the text is an address, which may have a prefix length or brackets. */
    static Optional<Claim> address(String written) {
        return Addresses.literal(written.strip().split("[/%]", 2)[0].replace("[", "").replace("]", "")).map(Claim::of);
    }

    /** The value is the bytes in hexadecimal. */
    static Claim of(InetAddress address) {
        return new Claim(Kind.ADDRESS, HexFormat.of().formatHex(address.getAddress()));
    }

    static Claim device(String written) {
        String name = written.isBlank() ? "" : ExclusiveObject.of("fs", "", _ -> written).orElseThrow().value();
        return new Claim(Kind.DEVICE, name.matches("(PART)?UUID=.*") ? name.toUpperCase(Locale.ROOT) : name);
    }

    static Claim unit(String written) {
        String name = written.strip();
        return new Claim(Kind.UNIT, name.isEmpty() || name.contains(".") ? name : name + ".service");
    }

    static Claim path(Kind kind, String written) {
        return new Claim(kind, absolute(written).map(Path::normalize).map(Path::toString).orElse(""));
    }

    static Optional<Path> absolute(String written) {
        try {
            return Optional.of(Path.of(written)).filter(Path::isAbsolute);
        } catch (InvalidPathException unmappable) {
            return Optional.empty();
        }
    }

    /** Whether its meaning depends on the disks of a node, which differ between nodes. */
    public boolean isOfDisk() {
        return kind == Kind.DEVICE || kind == Kind.VOLUME_GROUP;
    }
}
