package org.quorate.config.fence;

import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.config.xml.Setting;

/**
 * One way to fence a node: it succeeds when all its devices do, in this order.
 *
 * @param name    any text
 * @param devices none: it cannot succeed
 */
public record FenceMethod(String name, List<FenceDevice> devices) {
    public FenceMethod {
        devices = List.copyOf(devices);
    }

    /** Whether it can fence a node without a person, and whatever has happened to that node. */
    public boolean isAutomatic() {
        return !devices.isEmpty() && !needsPacemaker() && devices.stream()
                .noneMatch(device -> device.agentName().equals("fence_manual") || device.onlyListens());
    }

    /** Whether one of its devices {@linkplain FenceDevice#needsPacemaker needs Pacemaker}, so that it always fails. */
    public boolean needsPacemaker() {
        return devices.stream().anyMatch(FenceDevice::needsPacemaker);
    }

    /** Whether it has devices, and none of them {@linkplain FenceDevice#onlyListens switches anything}. */
    public boolean onlyListens() {
        return !devices.isEmpty() && devices.stream().allMatch(FenceDevice::onlyListens);
    }

    /** Eight hexadecimal digits that change with the devices' settings, passwords aside. Equal in every process. */
    public String fingerprint() {
        var text = devices.stream().map(FenceDevice::plug).distinct()
                .flatMap(plug -> Stream.of(plug.own(), plug.shared()))
                .map(settings -> settings.stream().map(Setting::toString).sorted().toList()).toList().toString();
        return HexFormat.of().toHexDigits(text.hashCode());
    }
}
