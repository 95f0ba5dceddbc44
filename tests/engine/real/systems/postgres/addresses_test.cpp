/// Nothing here dials a server.
#include "engine/real/systems/postgres/keywords.h"
#include "tests/engine/real/systems/watch/variables.h"

#include <gmock/gmock.h>

namespace lightcone::real::systems::postgres {
namespace {

class PostgresAddresses : public testing::Test
{
protected:
    void SetUp() override
    {
        if (!hasLibpq()) {
            GTEST_SKIP() << "libpq is not installed";
        }
    }

    static std::vector<Endpoint> resolved(const std::string& text, WatchPlan plan = {})
    {
        auto endpoints = readEndpoints("postgres", text).value();
        resolveConnections(plan, endpoints).value();
        return endpoints;
    }

    static std::string serversOf(const std::string& text)
    {
        std::string all;
        for (const auto& each : resolved(text)) {
            all += Address{each.host, each.port}.text() + " " + each.options.at("sslmode") + ";";
        }
        return all;
    }

    static std::string remembered(const std::string& text)
    {
        std::string all;
        const auto endpoints = readEndpoints("postgres", text).value();
        for (const auto& each : endpoints) {
            all += each.displayText + ", ";
        }
        return all;
    }
};

TEST_F(PostgresAddresses, NameTheSameServersWhenTheyAreRemembered)
{
    const Variables set("PGPORT=9");
    for (const auto& [text, servers] :
         Keywords{{"a,b:1 /run:2 [::1]", "a:9 prefer;b:1 prefer;/run:2 prefer;[::1]:9 prefer;"},
                  {"a:1/db?sslmode=require", "a:1 require;"},
                  {"postgres://ann@a:1,%2Frun/my%20db?password=sesame,x&sslmode=require, "
                   "postgresql:///db?host=/run&port=7,postgresql://b c",
                   "a:1 require;/run:5432 require;/run:7 prefer;b:9 prefer;c:9 prefer;"},
                  {"postgresql://a,b", "a:5432 prefer;b:5432 prefer;"},
                  {"host=a,b sslpassword=sesame requiressl=1", "a:9 require;b:9 require;"},
                  {" host = a,b hostaddr=::1,127.0.0.2 port=3 password='a sesame'",
                   "[::1]:3 prefer;127.0.0.2:3 prefer;"},
                  {"host=a port='' sslrootcert='/a b&c'", "a:5432 verify-full;"}}) {
        EXPECT_EQ(serversOf(text), servers) << text;
        EXPECT_EQ(serversOf(remembered(text)), servers) << remembered(text);
        EXPECT_THAT(remembered(text), testing::Not(testing::HasSubstr("sesame")));
    }
    EXPECT_THAT(serversOf("postgresql://"), testing::MatchesRegex("/.*:9 prefer;"));
}

TEST_F(PostgresAddresses, KeepAPasswordWhole)
{
    const Variables none("");
    EXPECT_EQ(resolved("postgres://ann@x:p@s?s@a").at(0).credentials,
              (Credentials{"ann@x", "p@s?s"}));
    EXPECT_EQ(resolved("postgres://a/?user=ann@x&password='\\==").at(0).credentials,
              (Credentials{"ann@x", "'\\=="}));
}

TEST_F(PostgresAddresses, AreRefusedWhereASlipWouldShowAPasswordOrLoseTheMode)
{
    for (const auto* text :
         {"postgres://a?sesame=1", "postgres://ann:1/sesame@a", "postgres://ann:sesame",
          "postgres://ann:sesame%zz@a", "postgres://ann:sesame@[a", "ann:sesame@a",
          "postgres://ann:1 sesame@a", "postgres://a:1?password=open@sesame",
          "postgres://a?password=open sesame", "postgres://a/db&password=sesame",
          "postgres://a?sslmode=require;password=sesame", "host=a password=open sesame",
          "host=a user= password=sesame", "host=a,password=sesame", "a password=sesame",
          "dbname=postgres://ann:sesame@a", "jdbc:postgresql://a?password=sesame",
          "postgres://a/my db?sslmode=verify-full", "postgres://a sslmode=verify-full"}) {
        const auto read = readEndpoints("postgres", text);
        ASSERT_FALSE(read) << text;
        EXPECT_THAT(read.error().text(), testing::HasSubstr("expected"));
        EXPECT_THAT(read.error().text(), testing::Not(testing::HasSubstr("sesame")));
    }
}

TEST_F(PostgresAddresses, FieldsForTlsAreNotSwitchedOffByAVariable)
{
    const Variables set("PGSSLMODE=disable");
    const auto modeOf = [](const char* text, const WatchPlan& plan) {
        return resolved(text, plan).at(0).options.at("sslmode");
    };
    EXPECT_EQ(modeOf("a", {}), "disable");
    EXPECT_EQ(modeOf("a", {.caCertificate = "ca"}), "verify-full");
    EXPECT_EQ(modeOf("a", {.serverName = "db"}), "verify-full");
    EXPECT_EQ(modeOf("a", {.certificate = "own", .key = "own"}), "require");
    EXPECT_EQ(modeOf("a?sslmode=allow", {.caCertificate = "ca"}), "allow");
    const Variables stricter("PGSSLMODE=verify-full");
    EXPECT_EQ(modeOf("a", {.certificate = "own", .key = "own"}), "verify-full");
}

TEST_F(PostgresAddresses, AFoundMemberHasItsOwnHostAndNoWayAroundTls)
{
    const Variables set("PGHOSTADDR=127.0.0.1");
    ConnectionConfig contact{.address = {"127.0.0.1", 1},
                             .options = resolved("host=a sslmode=verify-full").at(0).options};
    EXPECT_EQ(keywordsOf(contact).at("host"), "a");
    EXPECT_TRUE(mayReuseLogin(contact, {"b", 1}));
    for (const auto* host : {"/run", "@abstract", "b,/run"}) {
        EXPECT_FALSE(mayReuseLogin(contact, {host, 1})) << host;
    }
    EXPECT_TRUE(mayReuseLogin({.address = contact.address}, {"/run", 1}));
    contact.address.host = "b";
    EXPECT_EQ(keywordsOf(contact).at("host"), "b");
    EXPECT_EQ(keywordsOf(contact).at("hostaddr"), "");
    EXPECT_FALSE(mayReuseLogin(contact, {"localhost", 1}));
}

} // namespace
} // namespace lightcone::real::systems::postgres
