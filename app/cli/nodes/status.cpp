#include "app/cli/json_text.h"
#include "app/cli/nodes/operator_connection.h"
#include "app/cli/numbers.h"
#include "app/common/printable_output.h"
#include "engine/real/cluster/clocks.h"
#include "engine/trace/symptom_log.h"

#include <boost/json.hpp>

#include <algorithm>
#include <fmt/format.h>
#include <iostream>
#include <thread>
#include <unistd.h>

namespace lightcone::cli {

namespace {

void printColumns(const std::vector<Arguments>& rows)
{
    std::vector<std::size_t> widths(rows.front().size());
    for (const auto& row : rows) {
        for (std::size_t i = 0; i < row.size(); ++i) {
            widths[i] = std::max(widths[i], row[i].size());
        }
    }
    for (const auto& row : rows) {
        for (std::size_t i = 0; i < row.size(); ++i) {
            std::cout << fmt::format("  {:{}}", row[i].empty() ? "-" : row[i],
                                     i + 1 == row.size() ? 1 : widths[i]);
        }
        std::cout << '\n';
    }
}

const char* membershipOf(const real::cluster::MemberHealth& member)
{
    return member.removed ? "removed" : member.votes ? "member" : "spare";
}

std::string roleOf(const real::cluster::MemberHealth& member)
{
    if (member.whyDown.empty() && !member.removed) {
        return member.status.role;
    }
    return member.votes ? "unreachable" : membershipOf(member);
}

boost::json::object memberJson(const real::cluster::MemberHealth& member)
{
    return {{"name", member.name},
            {"peer", member.peer},
            {"control", member.control},
            {"membership", membershipOf(member)},
            {"reached", member.whyDown.empty()}};
}

boost::json::object healthJson(const real::cluster::ClusterHealth& health)
{
    boost::json::array members;
    for (const auto& member : health.members) {
        auto row = memberJson(member);
        row["software"] = member.software;
        row["lag"] = member.lag < 0 ? boost::json::value() : boost::json::value(member.lag);
        row["status"] = real::cluster::statusJson(member.status);
        members.push_back(std::move(row));
    }
    return {{"cluster", health.cluster},
            {"protocol", health.protocol},
            {"healthy", health.problems.empty()},
            {"leader", health.leader},
            {"problems", boost::json::value_from(health.problems)},
            {"warnings", boost::json::value_from(health.warnings)},
            {"conditions", real::cluster::conditionsJson(health.symptoms)},
            {"checked", boost::json::value_from(health.checked)},
            {"unchecked", boost::json::value_from(health.unchecked)},
            {"members", std::move(members)}};
}

void printHealth(const real::cluster::ClusterHealth& health)
{
    std::cout << fmt::format("cluster {} ({}) {}", health.cluster, health.protocol,
                             !health.problems.empty() ? "needs attention"
                                 : health.unchecked.empty()
                                 ? "is healthy"
                                 : "is healthy, but some checks were skipped");
    if (const auto* leader = health.member(health.leader)) {
        std::cout << fmt::format("; {} has been leader for {}", leader->name,
                                 real::cluster::ageText(leader->status.roleSeconds));
    }
    std::cout << '\n';
    const auto count = [](std::int64_t n) { return n < 0 ? "" : std::to_string(n); };
    const auto size = [](std::int64_t n) { return n < 0 ? "" : bytesText(static_cast<double>(n)); };
    std::vector<Arguments> rows{
        {"node", "role", "term", "committed", "lag", "data", "free", "up", "version"}};
    for (const auto& member : health.members) {
        const auto& status = member.status;
        rows.push_back({member.name, roleOf(member), status.term, count(status.committed),
                        count(member.lag), size(status.dataBytes), size(status.freeBytes),
                        real::cluster::ageText(status.upSeconds), member.software});
    }
    printColumns(rows);
    for (const auto& problem : health.problems) {
        std::cout << "alarm: " << problem << '\n';
    }
    for (const auto& warning : health.warnings) {
        std::cout << "warning: " << warning << '\n';
    }
    for (const auto& each : health.symptoms) {
        if (each.level == trace::Symptom::Level::Unwatched) {
            std::cout << "not monitored: " << each.text << '\n';
        }
    }
    for (const auto& check : health.checked) {
        std::cout << "checked: " << check << '\n';
    }
    for (const auto& check : health.unchecked) {
        std::cout << "not checked: " << check << '\n';
    }
}

/// Waits up to 3 s while the nodes compare their data. Nodes that have just connected need about a
/// second for the comparison.
void awaitComparison(OperatorConnection& link)
{
    const auto end = real::cluster::steadyNow() + std::chrono::seconds(3);
    while (link.health().problems.empty() && link.health().isComparing
           && real::cluster::steadyNow() < end) {
        std::this_thread::sleep_for(std::chrono::milliseconds(100));
        static_cast<void>(link.refresh()); // If this fails, the previous responses stay valid.
    }
}

/// Prints the cluster's health repeatedly, also during outages, until the process is interrupted or
/// its output is closed.
void watchHealth(OperatorConnection& link, bool asJson)
{
    while (std::cout.flush()) {
        real::cluster::ClusterHealth health{link.health().cluster, link.health().protocol};
        if (const auto reached = link.refresh()) {
            health = link.health();
        } else {
            health.problems.push_back(reached.error().text());
            for (const auto& member : link.health().members) {
                health.symptoms.push_back(
                    {trace::unreachedSymptom, member.name, "", member.name + " is unreachable"});
            }
        }
        if (asJson) {
            std::cout << boost::json::serialize(healthJson(health)) << '\n';
        } else {
            PrintableOutput::writeControlSequence(
                std::cout, ::isatty(STDOUT_FILENO) != 0 ? "\x1B[H\x1B[J" : "\n");
            printHealth(health);
        }
        std::cout.flush();
        std::this_thread::sleep_for(std::chrono::seconds(1));
    }
}

OperatorConnection linkToOnlyCluster(const Options& given)
{
    return {given,
            given.requireSingle(
                "words",
                "expected one cluster: an operator's or observer's cluster.toml, or the "
                "address of a control port")};
}

} // namespace

int clusterStatus(const Arguments& arguments)
{
    Options given("status");
    given.add()("watch", "refresh every second, until Ctrl+C")(
        "json", "print a JSON object; with --watch, one per line");
    addOperatorOptions(given);
    given.parse(arguments);
    auto link = linkToOnlyCluster(given);
    awaitComparison(link);
    const auto& health = link.health();
    if (given.has("watch")) {
        watchHealth(link, given.has("json"));
    } else if (given.has("json")) {
        std::cout << prettyJson(healthJson(health));
    } else {
        printHealth(health);
    }
    return health.problems.empty() ? exitSuccess : exitFailed;
}

int listMembers(const Arguments& arguments)
{
    Options given("members");
    given.add()("json", "print a JSON array");
    addOperatorOptions(given);
    given.parse(arguments);
    const auto link = linkToOnlyCluster(given);
    boost::json::array json;
    std::vector<Arguments> rows{{"node", "membership", "peer port", "control port", "reachable"}};
    for (const auto& member : link.health().members) {
        json.push_back(memberJson(member));
        rows.push_back({member.name, membershipOf(member), member.peer, member.control,
                        member.whyDown.empty() ? "yes" : "no"});
    }
    if (given.has("json")) {
        std::cout << prettyJson(json);
    } else {
        printColumns(rows);
    }
    return exitSuccess;
}

} // namespace lightcone::cli
