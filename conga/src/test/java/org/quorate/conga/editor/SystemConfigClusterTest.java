package org.quorate.conga.editor;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.system.Paths;

class SystemConfigClusterTest {
    @Test
    void addressWorksOnceAndNothingWorksWithoutIt(@TempDir Path folder) throws Exception {
        try (var editor = new SystemConfigCluster(new Paths(folder), folder.resolve("new.conf"), 0);
                var http = HttpClient.newHttpClient()) {
            var address = URI.create(editor.address());
            var draft = HttpRequest.newBuilder(address.resolve("/api/v1/clusters/file/draft"));
            var redeem = HttpRequest.newBuilder(address.resolve("/api/v1/session"))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString("{\"token\":\"" + address.getFragment() + "\"}")).build();
            var text = HttpResponse.BodyHandlers.ofString();
            String bearer = http.send(redeem, text).body().split("\"")[3];
            assertThat(http.send(redeem, text).statusCode()).isEqualTo(401);
            assertThat(http.send(draft.build(), text).statusCode()).isEqualTo(401);
            assertThat(http.send(draft.header("Authorization", "Bearer " + bearer).build(), text).body())
                    .contains("new_cluster");
            var again = HttpRequest.newBuilder(redeem, (_, _) -> true).POST(HttpRequest.BodyPublishers.ofString(
                    "{\"token\":\"" + URI.create(editor.address()).getFragment() + "\"}")).build();
            assertThat(http.send(again, text).body()).as("the next address").contains(bearer);
            assertThat(http.send(again, text).statusCode()).isEqualTo(401);
        }
    }
}
