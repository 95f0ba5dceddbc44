#include "engine/node/complete_card.h"

#include "engine/core/check.h"
#include "engine/node/parameters.h"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>

namespace lightcone::node {

namespace {

void completeParameters(Card& card, const describe::Value& defaults)
{
    for (auto& parameter : card.parameters) {
        const auto* byDefault = defaults.find(parameter.name);
        check(byDefault != nullptr,
              fmt::format("'{}', which has a card, is a parameter of {}", parameter.name, card.id));
        parameter.byDefault = *byDefault;
    }
    for (const auto& field : defaults.shape()->fields) {
        const auto cards = std::ranges::count(card.parameters, field.name, &ParameterCard::name);
        check(cards == 1,
              fmt::format("the parameter '{}' of {} has one card", field.name, card.id));
    }
    const auto inside = checkRanges(card, defaults);
    check(inside.has_value(),
          inside ? std::string{}
                 : fmt::format("the defaults of {} are in their ranges: {}", card.id,
                               inside.error().message));
}

void completeRequests(Card& card, const std::vector<RequestCard>& requests)
{
    // If a request type provides its own card, insert it after the previous alternative's card.
    std::size_t place = 0;
    for (const auto& request : requests) {
        auto found = std::ranges::find(card.requests, request.name, &RequestCard::name);
        if (found == card.requests.end()) {
            check(!request.text.empty(),
                  fmt::format("the request '{}' of {} has a card", request.name, card.id));
            found = card.requests.insert(card.requests.begin() + static_cast<std::ptrdiff_t>(place),
                                         request);
        }
        found->byDefault = request.byDefault;
        place = static_cast<std::size_t>(found - card.requests.begin()) + 1;
    }
    for (const auto& request : card.requests) {
        check(request.byDefault.exists(),
              fmt::format("'{}', which has a card, is a request of {}", request.name, card.id));
    }
}

} // namespace

void completeCard(Card& card, const describe::Value& defaults,
                  const std::vector<RequestCard>& requests)
{
    completeParameters(card, defaults);
    completeRequests(card, requests);
}

} // namespace lightcone::node
