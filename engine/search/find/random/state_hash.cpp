#include "engine/search/find/random/state_hash.h"

#include <boost/container/small_vector.hpp>

#include <algorithm>

namespace lightcone::search::find {
namespace {

using describe::ShapeKind;

constexpr std::size_t maxFields = 8;

std::uint64_t mix(std::uint64_t hash, std::uint64_t value)
{
    hash = (hash ^ value) * 0x9E3779B97F4A7C15U;
    return hash ^ (hash >> 29U);
}

std::uint64_t hashOf(const std::string& text)
{
    std::uint64_t hash = 0xCBF29CE484222325U;
    for (const auto c : text) {
        hash = mix(hash, static_cast<unsigned char>(c));
    }
    return hash;
}

/// Returns the number of values below `value`. The minimum is frequent, and its rank needs no
/// counting.
template <class Values>
std::int64_t rankOf(std::int64_t value, const Values& values, std::int64_t minimum)
{
    return value == minimum
        ? 0
        : std::ranges::count_if(values, [value](std::int64_t other) { return other < value; });
}

} // namespace

StateHash::StateHash(const scenario::parser::Plan& plan)
{
    const auto& fields = plan.protocol->card().state->fields;
    const auto sample = plan.protocol->makeNode(plan.setup->members.front().id, plan.setup);
    for (std::size_t i = 0; i < fields.size(); ++i) {
        const auto& field = fields[i];
        const auto kind = field.shape->kind;
        const bool counts = kind == ShapeKind::Bool || kind == ShapeKind::Enum
            || kind == ShapeKind::UInt || kind == ShapeKind::Int;
        if (counts && field.facet != describe::Facet::Detail && m_fields.size() < maxFields) {
            m_fields.push_back({{*sample, i}, kind == ShapeKind::UInt || kind == ShapeKind::Int});
        }
    }
    for (const auto& member : plan.setup->members) {
        m_members.push_back(mix(hashOf(member.role), member.tier));
    }
}

std::uint64_t StateHash::operator()(const sim::Simulation& world) const
{
    const auto sights = world.sights();
    boost::container::small_vector<std::uint64_t, 16> nodes(m_members.begin(), m_members.end());
    boost::container::small_vector<describe::Object, 16> states(sights.size());
    for (std::size_t i = 0; i < sights.size(); ++i) {
        nodes[i] = mix(nodes[i], sights[i].up ? 2 : sights[i].node != nullptr ? 1 : 0);
        if (sights[i].node != nullptr) {
            states[i] = sights[i].node->object();
        }
    }
    boost::container::small_vector<std::int64_t, 16> values(sights.size());
    for (const auto& field : m_fields) {
        std::ranges::transform(states, values.begin(), [&](describe::Object state) {
            return state.address != nullptr ? field.value.readFrom(state) : 0;
        });
        const auto minimum = std::ranges::min(values);
        for (std::size_t i = 0; i < values.size(); ++i) {
            const auto seen = field.isNumber ? rankOf(values[i], values, minimum) : values[i];
            nodes[i] = mix(nodes[i], static_cast<std::uint64_t>(seen) + 1);
        }
    }
    std::uint64_t all = 0;
    for (const auto node : nodes) {
        all += mix(node, 1);
    }
    return all;
}

} // namespace lightcone::search::find
