package io.muster.cli.config;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GatewayTlsSectionTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{}                                     | needs either certificateFile and keyFile, or keyStoreFile",
                "{keyFile: k, keyStoreFile: s}          | needs either certificateFile and keyFile, or keyStoreFile",
                "{keyStoreFile: s, credentialsDirectory: src} | tls.clientCaFile is missing",
                "{certificateFile: c}                   | tls.keyFile is missing",
                "{keyStoreFile: s, password: p}         | unknown key tls.password",
                "{keyStoreFile: absent.p12}             | absent.p12 cannot be read",
                "{certificateFile: pom.xml, keyFile: pom.xml} | cannot be used",
            })
    void read_withAMistake_saysItInOneLine(String tls, String complaint) throws Exception {
        ConfigSection gateway = ConfigSection.root(new YAMLMapper().readTree("tls: " + tls));

        assertThatThrownBy(() -> GatewayTlsSection.read(gateway))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(complaint)
                .message()
                .hasLineCount(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{advertisedHost: 'b{id}.example.com'}", "{advertisedHost: 'b{id}', tls: {}}"})
    void read_withNamesThatNoHandshakeCarries_isRefused(String yaml) throws Exception {
        ConfigSection gateway = ConfigSection.root(new YAMLMapper().readTree(yaml));

        assertThatThrownBy(() -> GatewayTlsSection.read(gateway))
                .hasMessageContaining("needs a domain, and gateway.tls");
    }
}
