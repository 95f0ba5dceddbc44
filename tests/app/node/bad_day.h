#pragma once

#include "tests/app/node/node_program.h"
#include "tests/app/node/real_cluster.h"

#include <gtest/gtest.h>

#include <regex>

namespace lightcone::node_program {

/// A fixture with real processes in a folder `demo`, which executes the manual's commands as an
/// operator would.
class BadDay : public NodeProgramTest
{
protected:
    void begin(const std::string& options, std::uint32_t count = 3)
    {
        nodes = std::make_unique<test::RealCluster>(count, "--no-tls " + options);
        std::filesystem::remove(at("demo"));
        std::filesystem::create_directory_symlink(nodes->path("cluster"), at("demo"));
    }

    /// Starts a cluster, and waits until all members have x = 1.
    void beginWithData(const std::string& options)
    {
        begin(options);
        nodes->startAll();
        untilHealthy();
        ask("put x 1");
        untilLevel();
    }

    Outcome type(const std::string& line, const std::string& answer = "yes")
    {
        const auto programs = std::filesystem::path(LIGHTCONE_NODE_PATH).parent_path().string();
        test::Process shell({"/bin/sh", "-c",
                             fmt::format("cd '{}' && PATH='{}':$PATH && printf '{}' | {}", at(""),
                                         programs, answer, line)},
                            at("typed" + std::to_string(++m_typed)));
        const auto status = shell.wait(std::chrono::seconds(90));
        return {status && WIFEXITED(*status) ? WEXITSTATUS(*status) : -1, shell.output()};
    }

    std::string succeed(const std::string& line)
    {
        const auto outcome = type(line);
        EXPECT_EQ(outcome.status, 0) << line << "\n" << outcome.output << nodes->shownText();
        return outcome.output;
    }

    std::string ask(const std::string& words, const std::string& more = {})
    {
        return succeed(fmt::format("lightcone-cli request {} '{}' --timeout 30s {}", operatorFile,
                                   words, more));
    }

    Outcome status() { return type(std::string("lightcone-cli status ") + operatorFile); }

    void untilStatus(const std::string& pattern)
    {
        Outcome last;
        EXPECT_TRUE(real::cluster::testing::eventually([&] {
            last = status();
            return std::regex_search(last.output, std::regex(pattern));
        })) << pattern
            << "\n"
            << last.output << nodes->shownText();
    }
    void untilHealthy() { untilStatus("is healthy"); }

    /// Waits until n1 to n3 have no lag.
    void untilLevel() { untilStatus(R"((\n  n\d +\w+ +\d+ +[1-9]\d* +0 [^\n]*){3})"); }

    /// Types the commands of a section of the manual, and returns their output.
    std::string follow(const std::string& heading)
    {
        const auto page = testing::contentsOf(LIGHTCONE_SOURCE_DIR
                                              "/resources/manual/guides/when-things-go-wrong.md");
        const auto first = page.find("```\n", page.find("\n## " + heading + "\n"));
        EXPECT_NE(first, std::string::npos) << heading;
        std::istringstream lines(page.substr(first + 4, page.find("```", first + 4) - first - 4));
        std::string text;
        for (std::string line; std::getline(lines, line);) {
            std::smatch start;
            if (std::regex_match(line, start,
                                 std::regex(R"(lightcone-node --config demo/n(\d).*)"))) {
                nodes->start(static_cast<std::uint32_t>(std::stoi(start[1])));
            } else if (line.starts_with("lightcone-cli status")) {
                untilHealthy();
            } else {
                text += succeed(line);
            }
        }
        return text;
    }

    [[nodiscard]] std::string dataOf(std::uint32_t node) const
    {
        return at("demo/" + nodes->nameOf(node) + "/data");
    }

    [[nodiscard]] std::string commandFor(const std::string& verb, std::uint32_t node) const
    {
        return fmt::format("lightcone-node {} --config demo/{}/node.toml", verb,
                           nodes->nameOf(node));
    }

    void replace(std::uint32_t node)
    {
        std::filesystem::remove_all(dataOf(node));
        succeed(commandFor("replace", node));
    }

    void killAll()
    {
        for (std::uint32_t node = 1; node <= nodes->addresses.size(); ++node) {
            nodes->kill(node);
        }
    }

    /// Kills the node, copies its data directory, and restarts the node.
    void backUp(std::uint32_t node)
    {
        nodes->kill(node);
        std::filesystem::copy(dataOf(node), dataOf(node) + ".copy");
        nodes->start(node);
        untilHealthy();
    }

    void putBack(std::uint32_t node)
    {
        std::filesystem::remove_all(dataOf(node));
        std::filesystem::rename(dataOf(node) + ".copy", dataOf(node));
    }

    int exitStatusOf(std::uint32_t node)
    {
        const auto status = nodes->node(node).wait();
        return status && WIFEXITED(*status) ? WEXITSTATUS(*status) : -1;
    }

    static constexpr const char* operatorFile = "demo/operator/cluster.toml";
    std::unique_ptr<test::RealCluster> nodes;

private:
    int m_typed = 0;
};

} // namespace lightcone::node_program
