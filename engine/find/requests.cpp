#include "engine/find/requests.h"

#include "engine/describe/naming.h"
#include "engine/scenario/binding.h"
#include "engine/scenario/suggestion.h"

#include <algorithm>
#include <utility>

namespace lightcone::find {

using describe::Facet;
using describe::ShapeKind;
using describe::Value;

namespace {

/// Builds a request from its defaults. Used when the sample names something that this cluster
/// lacks, such as a spare node.
Value withoutSample(const node::Card& card, const node::RequestCard& request)
{
    const auto& kinds = card.request->fields;
    const auto kind = std::ranges::find_if(kinds, [&](const describe::FieldShape& each) {
        return describe::enumeratorName(each.name) == request.name;
    });
    return Value::alternative(card.request, static_cast<std::size_t>(kind - kinds.begin()),
                              request.byDefault);
}

void collectKeys(const Value& value, Facet facet, std::vector<std::string>& keys)
{
    if (value.kind() == ShapeKind::Text && facet == Facet::Key && !value.asText().empty()) {
        if (std::ranges::find(keys, value.asText()) == keys.end()) {
            keys.push_back(value.asText());
        }
    }
    const bool record = value.kind() == ShapeKind::Record;
    for (std::size_t i = 0; i < value.children().size(); ++i) {
        collectKeys(value.children()[i], record ? value.shape()->fields[i].facet : facet, keys);
    }
}

} // namespace

/// Changes one sample.
class Requests::Variation
{
public:
    Variation(const Requests& requests, std::uint32_t number, Dice& dice)
        : m_requests(requests)
        , m_number(number)
        , m_dice(dice)
    {
    }

    Value of(const Value& value, Facet facet)
    {
        const auto& shape = value.shape();
        switch (value.kind()) {
        case ShapeKind::Record:
            return fields(value);
        case ShapeKind::Variant:
            return Value::alternative(shape, value.alternativeIndex(),
                                      of(value.children().front(), facet));
        case ShapeKind::Optional:
            return value.isEmptyOptional()
                ? value
                : Value::some(shape, of(value.children().front(), facet));
        case ShapeKind::Set:
            return shape->of->kind == ShapeKind::Node ? someNodes(value) : value;
        case ShapeKind::List:
            return elements(value, facet);
        case ShapeKind::Node:
            return Value::unsignedInteger(shape, anyMember().value);
        case ShapeKind::Enum:
            return m_dice.chance(0.5)
                ? value
                : Value::unsignedInteger(shape, m_dice.below(shape->enumerators.size()));
        case ShapeKind::Text:
            return text(value, facet);
        case ShapeKind::UInt:
            return m_dice.chance(0.5) ? value : Value::unsignedInteger(shape, m_dice.below(6));
        case ShapeKind::Real:
            return Value::real(shape, value.asReal() * static_cast<double>(m_dice.below(3)));
        case ShapeKind::Int:
            return m_dice.chance(0.5)
                ? value
                : Value::integer(shape, static_cast<std::int64_t>(m_dice.below(100)));
        default:
            return value;
        }
    }

private:
    Value fields(const Value& value)
    {
        auto children = value.children();
        for (std::size_t i = 0; i < children.size(); ++i) {
            children[i] = of(children[i], value.shape()->fields[i].facet);
        }
        return Value::list(value.shape(), std::move(children));
    }

    Value elements(const Value& value, Facet facet)
    {
        Value::List children;
        for (const auto& child : value.children()) {
            if (children.empty() || m_dice.chance(0.7)) {
                children.push_back(of(child, facet));
            }
        }
        return Value::list(value.shape(), std::move(children));
    }

    Value someNodes(const Value& value)
    {
        Value::List nodes;
        for (const auto& member : m_requests.m_plan->setup->members) {
            if (m_dice.chance(0.6)) {
                nodes.push_back(Value::unsignedInteger(value.shape()->of, member.id.value));
            }
        }
        return nodes.empty() ? value : Value::list(value.shape(), std::move(nodes));
    }

    NodeId anyMember()
    {
        const auto& members = m_requests.m_plan->setup->members;
        return members[m_dice.below(members.size())].id;
    }

    Value text(const Value& value, Facet facet)
    {
        if (facet == Facet::Content) {
            return Value::text(value.shape(), std::to_string(m_number));
        }
        if (facet != Facet::Key || m_requests.m_keys.empty()) {
            return value;
        }
        auto key = m_requests.m_keys[m_dice.below(m_requests.m_keys.size())];
        // A one-letter key is arbitrary and may be changed. Longer keys are names that the protocol
        // knows.
        if (key.size() == 1 && key.front() != 'z' && m_dice.chance(0.3)) {
            ++key.front();
        }
        return Value::text(value.shape(), std::move(key));
    }

    const Requests& m_requests;
    std::uint32_t m_number;
    Dice& m_dice;
};

Result<Requests> Requests::make(const scenario::PlanPtr& plan,
                                const std::vector<std::string>& names)
{
    const auto& card = plan->protocol->card();
    for (const auto& name : names) {
        if (std::ranges::find(card.requests, name, &node::RequestCard::name)
            == card.requests.end()) {
            std::vector<std::string> known;
            for (const auto& request : card.requests) {
                known.push_back(request.name);
            }
            return fail("'" + name + "' is not a request of " + card.id + ": "
                        + scenario::suggestion(name, known));
        }
    }
    Requests requests;
    requests.m_plan = plan;
    for (const auto& request : card.requests) {
        const bool wanted = names.empty() ? !request.name.starts_with("heuristic")
                                          : std::ranges::find(names, request.name) != names.end();
        if (!wanted) {
            continue;
        }
        const auto sample = scenario::requestOf(scenario::SourceText{request.sample}, *plan);
        requests.m_samples.push_back(sample ? (*sample)->describe() : withoutSample(card, request));
        collectKeys(requests.m_samples.back(), Facet::None, requests.m_keys);
    }
    return requests;
}

node::PayloadPtr Requests::body(std::size_t kind, std::uint32_t number, Dice& dice) const
{
    auto body =
        m_plan->protocol->payload(node::PayloadRole::Request,
                                  Variation(*this, number, dice).of(m_samples[kind], Facet::None));
    return body ? std::move(*body) : nullptr;
}

} // namespace lightcone::find
