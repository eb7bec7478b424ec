package org.quorate.fencing;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.fence.FenceMethod;
import org.quorate.config.xml.Setting;

/**
 * The SCSI reservation key of a node, for {@code fence_scsi} where cluster.conf gives none: the agent would ask
 * corosync for what it makes one of, and fail. The key is made of the cluster's and the node's name and not of the
 * node's number, which an update may give to another node while this one holds its registration.
 */
public final class ReservationKey {
    private static final int CLUSTER_DIGITS = 4;
    private static final int NODE_DIGITS = 12;

    private ReservationKey() {}

    /** All nodes of a configuration, with keys where their devices need them. */
    public static List<NodeConfig> complete(ClusterConfig config) {
        return config.nodes().stream().map(node -> complete(config.name(), node)).toList();
    }

    private static NodeConfig complete(String cluster, NodeConfig node) {
        var key = new Setting("key", digest(cluster, CLUSTER_DIGITS) + digest(node.name(), NODE_DIGITS));
        return new NodeConfig(node.name(), node.id(), node.votes(), node.weight(), node.altName(), node.multicast(),
                node.methods().stream().map(method -> new FenceMethod(
                        method.name(), complete(method.devices(), key))).toList(),
                complete(node.unfence(), key));
    }

    private static List<FenceDevice> complete(List<FenceDevice> devices, Setting key) {
        return devices.stream().map(device -> needsKey(device)
                ? new FenceDevice(device.name(), device.agent(), with(device.own(), key), device.shared())
                : device).toList();
    }

    private static boolean needsKey(FenceDevice device) {
        return device.agentName().equals("fence_scsi") && Stream.concat(device.own().stream(), device.shared().stream())
                .noneMatch(setting -> setting.name().equals("key"));
    }

    private static List<Setting> with(List<Setting> own, Setting key) {
        var all = new ArrayList<>(own);
        all.add(key);
        return all;
    }

    private static String digest(String name, int digits) {
        try {
            var digest = MessageDigest.getInstance("SHA-256").digest(name.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest).substring(0, digits);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
