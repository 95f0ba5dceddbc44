#include "tests/app/node/node_program.h"
#include "tests/app/node/real_cluster.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <string>
#include <vector>

/// Operators of clusters without TLS, at the command line. The tests have only one user, so they
/// remove a token file to play a user who may not read that file.
namespace lightcone::node_program {
namespace {

class TokenAtTheCommandLine : public NodeProgramTest
{
protected:
    Outcome cli(std::vector<std::string> words)
    {
        words.insert(words.begin(),
                     std::filesystem::path(LIGHTCONE_NODE_PATH).replace_filename("lightcone-cli"));
        words.insert(words.end(), {"--timeout", "60s"});
        test::Process process(words, at("cli" + std::to_string(++m_count)));
        const auto status = process.wait(std::chrono::seconds(120));
        return {status && WIFEXITED(*status) ? WEXITSTATUS(*status) : -1, process.output()};
    }

    void expectSuccess(const std::vector<std::string>& words)
    {
        const auto outcome = cli(words);
        EXPECT_EQ(outcome.status, 0) << outcome.output;
    }

    void expectRefusalThatNames(const std::string& file, const std::vector<std::string>& words)
    {
        const auto outcome = cli(words);
        EXPECT_NE(outcome.status, 0);
        EXPECT_THAT(outcome.output, ::testing::HasSubstr(file));
    }

private:
    int m_count = 0;
};

TEST_F(TokenAtTheCommandLine, IsFoundForANodeWithFlagsOnly)
{
    const auto ports = real::cluster::PortRange::reserve(1).value();
    const auto peer = fmt::format("127.0.0.1:{}", ports.base() + 1);
    const auto control = fmt::format("127.0.0.1:{}", ports.base() + 101);
    const test::Process node({LIGHTCONE_NODE_PATH, "--protocol", "raft", "--set", "nodes=1", "--id",
                              "n1", "--member", "n1=" + peer + "," + control, "--data", at("data"),
                              "--state-dir", at("state")},
                             at("node.log"));
    expectSuccess({"request", peer, "put x 1"});
    expectSuccess({"request", peer, "addServer n1"});

    const auto file = at("data/operator-token");
    std::filesystem::rename(file, at("copy"));
    expectRefusalThatNames(file, {"request", peer, "addServer n1"});
    expectRefusalThatNames(file, {"member", "remove", control, "n1"});
    expectSuccess({"request", peer, "addServer n1", "--token-file", at("copy")});
    expectSuccess({"request", peer, "get x"});
    expectSuccess({"status", control});
}

TEST_F(TokenAtTheCommandLine, IsFoundForAClusterOfInit)
{
    test::RealCluster cluster(1);
    cluster.startAll();
    const auto peer = cluster.addresses.front().text();
    const auto file = cluster.path("cluster/n1/data/operator-token");
    expectSuccess({"request", peer, "put x 1"});
    expectSuccess({"request", peer, "addServer n1"});
    expectSuccess({"status", cluster.controls.front().text()});

    std::filesystem::remove(file);
    expectRefusalThatNames(file, {"request", peer, "addServer n1"});
    expectSuccess({"request", peer, "get x"});
    expectSuccess({"request", cluster.path("cluster/operator/cluster.toml"), "addServer n1"});
    expectSuccess(
        {"request", peer, "addServer n1", "--token-file", cluster.path("cluster/n1/token")});
}

} // namespace
} // namespace lightcone::node_program
