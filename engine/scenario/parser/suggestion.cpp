#include "engine/scenario/parser/suggestion.h"

#include "engine/faults/actions/verbs.h"
#include "engine/faults/actions/word_reader.h"
#include "engine/node/catalog.h"
#include "engine/scenario/parser/binding.h"

#include <algorithm>
#include <cstddef>

namespace lightcone::scenario::parser {
namespace {

/// Returns true if the line is a valid request of the protocol. The nodes are not known yet, so any
/// name is accepted as a node.
bool isRequestOf(const node::Card& card, const std::string& line)
{
    const auto act = faults::actions::parseAct(line);
    const auto* protocol = node::findProtocol(card.id);
    auto names = describe::plainNames();
    names.find = [](std::string_view word) {
        return faults::actions::isName(word) ? std::optional(NodeId(1)) : std::nullopt;
    };
    return act
        && (protocol == nullptr || requestOf(std::get<Request>(*act).body, *protocol, names));
}

} // namespace

std::string requestSuggestion(std::string_view statement, const node::Card& card)
{
    constexpr std::size_t longest = 80;
    const auto name = statement.substr(0, statement.find(' '));
    const auto request = std::ranges::find(card.requests, name, &node::RequestCard::name);
    if (request == card.requests.end()) {
        return {};
    }
    if (const auto line = "request " + std::string(statement); isRequestOf(card, line)) {
        return statement.size() <= longest ? "did you mean '" + line + "'?"
                                           : "expected the word 'request' before it";
    }
    return faults::actions::findVerb(name) != nullptr ? ""
                                                      : "expected a line such as 'request "
            + request->sample + "', which may end with 'to' and a node";
}

} // namespace lightcone::scenario::parser
