#include "engine/scenario/suggestion.h"

#include "engine/describe/utf8.h"

#include <algorithm>
#include <cstddef>

namespace lightcone::scenario {

std::string requestSuggestion(std::string_view statement, const node::Card& card)
{
    constexpr std::size_t longest = 80;
    const auto name = statement.substr(0, statement.find(' '));
    if (std::ranges::find(card.requests, name, &node::RequestCard::name) == card.requests.end()) {
        return {};
    }
    const auto shown = describe::utf8Prefix(statement, longest);
    return "did you mean 'request " + std::string(shown)
        + (shown.size() < statement.size() ? "…'?" : "'?");
}

} // namespace lightcone::scenario
