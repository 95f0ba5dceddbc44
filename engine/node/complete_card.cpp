#include "engine/node/complete_card.h"

#include "engine/node/parameters.h"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <stdexcept>

namespace lightcone::node {

namespace {

[[noreturn]] void refuseCard(const std::string& expected)
{
    throw std::invalid_argument("the protocol's card is incomplete: expected that " + expected);
}

void require(bool holds, const std::string& what)
{
    if (!holds) {
        refuseCard(what);
    }
}

/// Returns true if the id has only letters, digits, '_' and '-'. The id must be usable as a word in
/// a scenario and as a folder name.
bool isProtocolId(std::string_view id)
{
    return !id.empty() && std::ranges::all_of(id, [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9')
            || c == '_' || c == '-';
    });
}

void completeParameters(Card& card, const describe::Value& defaults)
{
    for (auto& parameter : card.parameters) {
        const auto* byDefault = defaults.find(parameter.name);
        if (byDefault == nullptr) {
            refuseCard(fmt::format("'{}', which has a card, is a parameter of {}", parameter.name,
                                   card.id));
        }
        parameter.byDefault = *byDefault;
    }
    for (const auto& field : defaults.shape()->fields) {
        const auto cards = std::ranges::count(card.parameters, field.name, &ParameterCard::name);
        require(cards == 1,
                fmt::format("the parameter '{}' of {} has one card", field.name, card.id));
    }
    const auto inside = checkRanges(card, defaults);
    require(inside.has_value(),
            inside ? std::string{}
                   : fmt::format("the defaults of {} are within their ranges: {}", card.id,
                                 inside.error().message));
}

void completeRequests(Card& card, const std::vector<RequestCard>& requests)
{
    // If a request type provides its own card, insert it after the previous alternative's card.
    std::size_t place = 0;
    for (const auto& request : requests) {
        auto found = std::ranges::find(card.requests, request.name, &RequestCard::name);
        if (found == card.requests.end()) {
            require(!request.text.empty(),
                    fmt::format("the request '{}' of {} has a card", request.name, card.id));
            found = card.requests.insert(card.requests.begin() + static_cast<std::ptrdiff_t>(place),
                                         request);
        }
        found->byDefault = request.byDefault;
        place = static_cast<std::size_t>(found - card.requests.begin()) + 1;
    }
    for (const auto& request : card.requests) {
        require(request.byDefault.exists(),
                fmt::format("'{}', which has a card, is a request of {}", request.name, card.id));
        require(request.classField.empty() || request.byDefault.find(request.classField) != nullptr,
                fmt::format("'{}' is a field of the request '{}' of {}", request.classField,
                            request.name, card.id));
    }
}

} // namespace

void completeCard(Card& card, const describe::Value& defaults,
                  const std::vector<RequestCard>& requests)
{
    require(isProtocolId(card.id), "its ID consists of letters, digits, '_' and '-'");
    completeParameters(card, defaults);
    completeRequests(card, requests);
}

} // namespace lightcone::node
