#include "engine/search/find/request_generator.h"

#include "engine/describe/naming.h"
#include "engine/scenario/parser/binding.h"
#include "engine/scenario/parser/suggestion.h"
#include "engine/scenario/parser/workload.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace lightcone::search::find {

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

/// Returns true if the request has a text field that may name something, such as a saga of the
/// script.
bool hasName(const node::RequestCard& request)
{
    return std::ranges::any_of(request.byDefault.shape()->fields, [](const auto& field) {
        return field.shape->kind == ShapeKind::Text && field.facet == Facet::None;
    });
}

std::vector<Value> requestsOf(const scenario::parser::Load& load,
                              const scenario::parser::Plan& plan)
{
    std::vector<Value> requests;
    const auto given = std::ranges::find(load.settings, "mix", &scenario::parser::Setting::key);
    if (given == load.settings.end()) {
        return requests;
    }
    if (const auto mix =
            scenario::parser::parseMix(given->value, *plan.protocol, plan.about.names())) {
        for (const auto& share : *mix) {
            requests.push_back(share.sample);
        }
    }
    return requests;
}

/// Returns the requests of the scenario's `request` and `load` lines.
std::vector<Value> requestsOf(const scenario::parser::Plan& plan)
{
    std::vector<Value> requests;
    for (const auto& line : plan.lines) {
        const auto* act = std::get_if<scenario::parser::Act>(&line.line.statement);
        if (const auto* load = std::get_if<scenario::parser::Load>(act)) {
            std::ranges::move(requestsOf(*load, plan), std::back_inserter(requests));
        } else if (const auto* request = std::get_if<scenario::parser::Request>(act)) {
            if (const auto body = scenario::parser::requestOf(request->body, plan)) {
                requests.push_back((*body)->describe());
            }
        }
    }
    return requests;
}

/// Returns the distinct samples for one kind of request.
std::vector<Value> samplesOf(const node::RequestCard& request, const scenario::parser::Plan& plan,
                             const std::vector<Value>& own)
{
    constexpr std::size_t maxSamples = 16;
    const auto plain = withoutSample(plan.protocol->card(), request);
    const auto sample =
        scenario::parser::requestOf(scenario::parser::SourceText{request.sample}, plan);
    std::vector<Value> samples{sample ? (*sample)->describe() : plain};
    const auto add = [&](const Value& value) {
        if (value.alternativeIndex() == plain.alternativeIndex() && samples.size() < maxSamples
            && std::ranges::find(samples, value) == samples.end()) {
            samples.push_back(value);
        }
    };
    if (hasName(request)) {
        add(plain); // The name in the sample may not exist in this cluster.
    }
    std::ranges::for_each(own, add);
    return samples;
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

std::string mixFor(const scenario::parser::Plan& plan)
{
    std::string mix;
    for (const auto& request : plan.protocol->card().requests) {
        if (mix.empty()) {
            // The name in the sample may not exist in this cluster. So put the request in braces,
            // which gives it its default values.
            const bool plain = hasName(request)
                && scenario::parser::requestOf(scenario::parser::SourceText{request.name}, plan);
            mix = (plain ? "{" + request.name + "}" : request.name) + ":1";
        } else if (request.readOnly) {
            mix += " " + request.name + ":1";
        }
    }
    return mix;
}

/// Creates a random variation of a sample request.
class RequestGenerator::SampleMutator
{
public:
    SampleMutator(const RequestGenerator& requests, std::uint32_t number, Dice& dice)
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

    const RequestGenerator& m_requests;
    std::uint32_t m_number;
    Dice& m_dice;
};

Result<RequestGenerator> RequestGenerator::make(const scenario::parser::PlanPtr& plan,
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
                        + scenario::parser::suggestion(name, known));
        }
    }
    RequestGenerator requests;
    requests.m_plan = plan;
    const auto own = requestsOf(*plan);
    for (const auto& request : card.requests) {
        const bool requested = names.empty()
            ? !request.name.starts_with("heuristic")
            : std::ranges::find(names, request.name) != names.end();
        if (!requested) {
            continue;
        }
        requests.m_readOnly.push_back(request.readOnly);
        for (const auto& sample : requests.m_samples.emplace_back(samplesOf(request, *plan, own))) {
            collectKeys(sample, Facet::None, requests.m_keys);
        }
    }
    return requests;
}

std::optional<std::size_t> RequestGenerator::firstKind(bool readOnly) const
{
    const auto found = std::find(m_readOnly.begin(), m_readOnly.end(), readOnly);
    return found == m_readOnly.end()
        ? std::nullopt
        : std::optional(static_cast<std::size_t>(found - m_readOnly.begin()));
}

node::PayloadPtr RequestGenerator::body(std::size_t kind, std::uint32_t number, Dice& dice) const
{
    const auto& samples = m_samples[kind];
    const auto& sample = samples[samples.size() == 1 ? 0 : dice.below(samples.size())];
    auto body = m_plan->protocol->payload(
        node::PayloadRole::Request, SampleMutator(*this, number, dice).of(sample, Facet::None));
    return body ? std::move(*body) : nullptr;
}

} // namespace lightcone::search::find
