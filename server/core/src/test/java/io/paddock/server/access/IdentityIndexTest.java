package io.paddock.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.AuthId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IdentityIndexTest {

    @Test
    void theIndexFindsWhatAnAclEntryWouldMatch() {
        OptionsDraft draft = new OptionsDraft();
        draft.letAnySaslUserDoX = "all";
        draft.x509SuperUser = "CN=root";
        AccessRules rules = new AccessRules(draft.options(), Set.of("custom"));
        List<AuthId> identities = Stream.of(
                        ("world:anyone ip:10.0.0.1 ip:10.0.0.001 ip:10.0.0.1/32 ip:10.0.0.77/25 ip:10.0.0.200"
                                        + " ip:10.0.0.128/25 ip:10.9.0.0/8 ip:0.0.0.0/0 ip:11.0.0.1 ip:::1 ip:0:0:0:0:0:0:0:1 ip:::/0"
                                        + " ip:fe80::/10 ip:febf::1 ip:fec0::1 ip:a00:1:: ip:host digest:ann:x digest:bob:y sasl:ann"
                                        + " sasl:all sasl:super x509:CN=a x509:CN=root custom:ann ensemble:one unknown:ann super:")
                                .split(" ", -1))
                .map(text -> text.split(":", 2))
                .map(parts -> new AuthId(parts[0], parts[1]))
                .toList();
        List<List<AuthId>> clients = new ArrayList<>(List.of(List.of(), identities));
        identities.forEach(identity -> clients.add(List.of(identity)));
        clients.add(List.of(new AuthId(DigestScheme.FURTHER, "bob:y"), new AuthId("sasl", "stranger")));

        IdentityIndex index = rules.index(identities);
        for (List<AuthId> client : clients) {
            assertThat(index.matching(client))
                    .as("%s", client)
                    .containsExactlyInAnyOrderElementsOf(identities.stream()
                            .filter(id -> rules.names(id, client))
                            .toList());
        }
    }

    @Test
    void aClientIsComparedOnlyWithTheIdsThatCanMatch() {
        Set<String> ids = IntStream.range(0, 10_000)
                .mapToObj(i -> "10.0." + i / 256 + "." + i % 256)
                .collect(Collectors.toSet());
        ids.add("10.0.3.0/24");

        assertThat(new IpScheme().index(ids).apply("10.0.3.4")).containsOnly("10.0.3.4", "10.0.3.0/24");
        for (Scheme scheme : List.of(new SaslScheme(null), new X509Scheme(false, null), new CustomScheme("custom"))) {
            assertThat(scheme.index(ids).apply("10.0.3.4")).containsOnly("10.0.3.4");
        }
    }
}
