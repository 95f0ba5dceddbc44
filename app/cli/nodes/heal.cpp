#include "app/cli/nodes/operator_connection.h"
#include "engine/real/cluster/admin/healing.h"

#include <algorithm>
#include <fmt/ranges.h>
#include <iostream>

namespace lightcone::cli {

namespace {

/// Returns one line for each voting member whose active faults are unknown.
std::string uncheckedIn(const real::cluster::ClusterHealth& health)
{
    std::string lines;
    for (const auto& member : health.members) {
        if (member.votes && !member.whyDown.empty()) {
            lines += fmt::format("not checked: {}: {}; faults may still be active there, so run "
                                 "heal again when the node responds\n",
                                 member.name, member.whyDown);
        }
    }
    return lines;
}

} // namespace

int healCluster(const Arguments& arguments)
{
    Options given("heal");
    addOperatorOptions(given);
    given.parse(arguments);
    const auto words = given.list("words");
    if (words.empty()) {
        refuse("expected an operator's cluster.toml, or the address of a control port");
    }
    OperatorConnection link(given, words.front());
    Arguments all;
    for (const auto& fault : real::cluster::faultsIn(link.health())) {
        all.push_back(fault.line);
    }
    const auto one = fmt::format("{}", fmt::join(words.begin() + 1, words.end(), " "));
    if (words.size() > 1 && !std::ranges::contains(all, one)) {
        refuse(all.empty() ? "no member reports an injected fault"
                           : fmt::format("expected the fault '{}', found '{}'",
                                         fmt::join(all, "' or '"), one));
    }
    const auto work = [&] {
        required(real::cluster::endFaults(link.admin(), link.health(),
                                          words.size() > 1 ? Arguments{one} : all));
        required(link.refresh());
        const auto left = real::cluster::faultsIn(link.health());
        const auto unchecked = uncheckedIn(link.health());
        const auto* ended = unchecked.empty() ? "removed: " : "removed on the checked members: ";
        for (const auto& line : all) {
            const bool lasts =
                std::ranges::contains(left, line, &real::cluster::FaultInForce::line);
            std::cout << (lasts ? "still active: " : ended) << line << '\n';
        }
        if (all.empty()) {
            std::cout << "No member reports an injected fault.\n";
        }
        std::cout << unchecked;
        return unchecked.empty() ? exitSuccess : exitFailed;
    };
    return runReportingErrors("heal", work, exitFailed);
}

} // namespace lightcone::cli
