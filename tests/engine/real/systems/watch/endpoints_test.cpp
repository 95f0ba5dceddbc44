#include "engine/real/systems/watch/poller.h"

#include <gmock/gmock.h>

#include <map>

namespace lightcone::real::systems {
namespace {

TEST(Endpoints, AreReadAsTheSystemsOwnClientsReadThem)
{
    const auto etcd = readEndpoints("etcd", "a.example,https://[::1]:12379/ \n http://b:1").value();
    ASSERT_EQ(etcd.size(), 3U);
    EXPECT_EQ(etcd[0].displayText, "a.example:2379");
    EXPECT_EQ(etcd[0].tls, std::nullopt);
    EXPECT_EQ(etcd[1].host, "::1");
    EXPECT_EQ(etcd[1].tls, true);
    EXPECT_EQ(etcd[2].tls, false);

    const auto redis =
        readEndpoints("redis", "rediss://ann:p%40s/s@w@db/3 redis://alone@db:26379 redis://:x@db")
            .value();
    EXPECT_EQ(redis[0].credentials, (Credentials{"ann", "p@s/s@w"}));
    EXPECT_EQ(redis[0].displayText, "rediss://db:6379");
    EXPECT_EQ(redis[1].credentials, (Credentials{"", "alone"}));
    EXPECT_EQ(redis[1].port, 26379);
    EXPECT_EQ(redis[2].credentials, (Credentials{"", "x"}));
}

TEST(Endpoints, ErrorsRepeatNoPassword)
{
    for (const auto* text :
         {"redis://ann:sesame", "redis://ann:123,sesame@db", "redis://:sesame%zz@db", "sesame://db",
          "https://ann:sesame@db", "redis://db?password=sesame", "ann:sesame@db",
          "redis://db/sesame", "redis://:sesame@db:70000", "redis://:sesame@",
          "redis://:%sesame@db", " , "}) {
        const auto read = readEndpoints("redis", text);
        ASSERT_FALSE(read) << text;
        EXPECT_THAT(read.error().text(), testing::HasSubstr("expected")) << text;
        EXPECT_THAT(read.error().text(), testing::Not(testing::HasSubstr("sesame")));
    }
    EXPECT_THAT(readEndpoints("redis", "db db:x").error().message,
                testing::StartsWith("address 2"));
}

TEST(Endpoints, ComeFromTheEnvironmentOfEtcdctlAndRedisCli)
{
    std::map<std::string, std::string> set{{"ETCDCTL_ENDPOINTS", "https://a:1,https://b:2"},
                                           {"ETCDCTL_CACERT", "ca"},
                                           {"ETCDCTL_CERT", "cert"},
                                           {"ETCDCTL_KEY", "key"},
                                           {"ETCDCTL_USER", "root:se:same"},
                                           {"REDISCLI_AUTH", "open"}};
    const auto systemOf = [&](const std::string& id) {
        const auto all = watchableSystems([&](const std::string& name) { return set[name]; });
        return *std::ranges::find(all, id, &WatchableSystem::id);
    };
    const auto etcd = systemOf("etcd").fromEnvironment;
    EXPECT_EQ(etcd.addresses + etcd.caCertificate + etcd.certificate + etcd.key,
              "https://a:1,https://b:2cacertkey");
    EXPECT_EQ(etcd.credentials, (Credentials{"root", "se:same"}));
    set["ETCDCTL_USER"] = "ann";
    set["ETCDCTL_PASSWORD"] = "own";
    EXPECT_EQ(systemOf("etcd").fromEnvironment.credentials, (Credentials{"ann", "own"}));
    EXPECT_EQ(systemOf("redis").fromEnvironment.credentials, (Credentials{"", "open"}));
    EXPECT_THAT(systemOf("redis").variables, testing::ElementsAre("REDISCLI_AUTH"));
    set["VALKEYCLI_AUTH"] = "fork";
    EXPECT_EQ(systemOf("redis").fromEnvironment.credentials.password, "open");
    set.erase("REDISCLI_AUTH");
    EXPECT_EQ(systemOf("redis").fromEnvironment.credentials.password, "fork");
}

TEST(Endpoints, OfValkeyAreThoseOfRedis)
{
    const auto read = readEndpoints("redis", "valkey://a valkeys://b").value();
    EXPECT_EQ(std::pair(read.at(0).tls, read.at(1).tls),
              std::pair(std::optional(false), std::optional(true)));
    EXPECT_FALSE(readEndpoints("etcd", "valkey://a"));
}

TEST(Endpoints, OfHaproxyArePagesAndSockets)
{
    const auto read =
        readEndpoints("haproxy", "https://ann:sesame@lb/haproxy?stats,/run/a.sock tcp://lb:9")
            .value();
    ASSERT_EQ(read.size(), 3U);
    EXPECT_EQ(read[0].credentials, (Credentials{"ann", "sesame"}));
    EXPECT_EQ(read[0].resource, "haproxy?stats");
    EXPECT_EQ(read[0].displayText, "https://lb:8404/haproxy?stats");
    EXPECT_EQ(read[1].displayText, "/run/a.sock");
    EXPECT_EQ(read[2].scheme, "tcp");
    EXPECT_FALSE(readEndpoints("haproxy", "http://ann:12/sesame@lb/stats"));
    EXPECT_FALSE(readEndpoints("etcd", "http://lb/stats"));
    EXPECT_FALSE(readEndpoints("redis", "/run/a.sock"));
}

TEST(Endpoints, ComeFromTheEnvironmentOfPsql)
{
    std::map<std::string, std::string> set{
        {"PGHOST", "/run,::1"}, {"PGPORT", "7"}, {"PGDATABASE", "db"}, {"PGSSLMODE", "require"}};
    const auto all = watchableSystems([&](const std::string& name) { return set[name]; });
    EXPECT_EQ(std::ranges::find(all, "postgres", &WatchableSystem::id)->fromEnvironment.addresses,
              "postgresql://%2Frun:7,[::1]:7/db?sslmode=require");
}

TEST(Endpoints, AServerCannotEchoAPassword)
{
    const std::vector<Credentials> secrets{{"ann", "open-sesame"}, {"", "sec"}, {}};
    EXPECT_EQ(withoutSecrets("'open-sesame', 'open-ses' and open", {secrets[0], secrets[2]}),
              "'[secret]', '[secret]' and open");
    EXPECT_EQ(withoutSecrets("a sec", secrets), "a [secret]");
    EXPECT_EQ(withoutSecrets("no role ann:sesame", {{.user = "ann:sesame"}}),
              "no role ann:[secret]");
}

} // namespace
} // namespace lightcone::real::systems
