#include "engine/real/support/hosting/acts.h"

#include "engine/sim/lines.h"

#include <fmt/format.h>

namespace lightcone::real::support::hosting {

using trace::Life;

Result<scenario::parser::Statement> parseUserCommand(std::string_view line)
{
    auto read = scenario::parser::parseLine(line);
    if (!read) {
        return read.error();
    }
    if (read->repetition) {
        return fail("a manual action happens once; remove 'every'");
    }
    if (read->length) {
        return fail("a manual action lasts until you end it; remove 'for'");
    }
    if (read->when) {
        return fail("manual actions run immediately; remove 'at'");
    }
    return std::move(read->statement);
}

std::vector<std::string> ruleLinesOf(const faults::network::Network& network,
                                     const describe::NodeNames& names)
{
    std::vector<std::string> rules;
    for (const auto& each : network.rules()) {
        rules.push_back(sim::toLine(each.rule, names)
                        + (each.name.empty() ? "" : " as " + each.name));
    }
    return rules;
}

std::optional<std::string> whyInvalidInNodeState(const sim::Action& action,
                                                 const std::function<std::string(NodeId)>& nameOf,
                                                 const std::function<Life(NodeId)>& lifeOf)
{
    const auto needs = [&](NodeId node, Life one, Life other, const char* word) {
        const auto life = lifeOf(node);
        return life == one || life == other
            ? std::nullopt
            : std::optional(fmt::format("{} is not {}", nameOf(node), word));
    };
    if (const auto* crash = std::get_if<sim::Crash>(&action)) {
        return needs(crash->node, Life::Up, Life::Paused, "running");
    }
    if (const auto* restart = std::get_if<sim::Restart>(&action)) {
        return needs(restart->node, Life::Crashed, Life::Crashed, "crashed");
    }
    if (const auto* pause = std::get_if<sim::Pause>(&action)) {
        return needs(pause->node, Life::Up, Life::Up, "running");
    }
    if (const auto* resume = std::get_if<sim::Resume>(&action)) {
        return needs(resume->node, Life::Paused, Life::Paused, "paused");
    }
    return std::nullopt;
}

} // namespace lightcone::real::support::hosting
