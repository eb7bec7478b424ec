package org.quorate.conga.luci;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import org.quorate.conga.http.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Holds every request and response of a test against the OpenAPI document. Undocumented fields fail. */
final class ApiContract {
    private Optional<JsonNode> document = Optional.empty();

    void use(JsonNode openApi) {
        assertThat(openApi.get("paths").findValuesAsString("summary")).isNotEmpty().doesNotContain("");
        openApi.at("/components/schemas").forEach(schema -> ((ObjectNode) schema).put("additionalProperties", false));
        document = Optional.of(openApi);
    }

    void check(String method, String address, Object request, int status, JsonNode response) throws IOException {
        if (document.isEmpty()) {
            return;
        }
        String path = "/api/v1" + address.replaceAll("\\?.*", "");
        var operation = document.get().get("paths").propertyStream()
                .filter(one -> path.matches(one.getKey().replaceAll("\\{\\w+}", "[^/]+"))).findFirst().orElseThrow()
                .getValue().get(method.toLowerCase(Locale.ROOT));
        validate(path, operation.get("responses").get(status == 200 ? "200" : "default"), response);
        if (status == 200 && !(request instanceof String)) {
            validate(path, operation.get("requestBody"), Json.read(Json.bytes(request), JsonNode.class));
        }
    }

    private void validate(String path, JsonNode body, JsonNode value) {
        var schema = (ObjectNode) body.findValue("schema").deepCopy();
        schema.set("components", document.orElseThrow().get("components"));
        assertThat(SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12).getSchema(schema)
                .validate(value)).as(path).isEmpty();
    }
}
