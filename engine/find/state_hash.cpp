#include "engine/find/state_hash.h"

#include "engine/find/scalar_fields.h"

#include <boost/container/small_vector.hpp>

#include <algorithm>

namespace lightcone::find {
namespace {

using describe::ShapeKind;

constexpr std::size_t mostFields = 8;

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

} // namespace

StateHash::StateHash(const scenario::Plan& plan)
{
    const auto& fields = plan.protocol->card().state->fields;
    for (std::size_t i = 0; i < fields.size(); ++i) {
        const auto& field = fields[i];
        const auto kind = field.shape->kind;
        const bool counts = kind == ShapeKind::Bool || kind == ShapeKind::Enum
            || kind == ShapeKind::UInt || kind == ShapeKind::Int;
        if (counts && field.facet != describe::Facet::Detail && m_fields.size() < mostFields) {
            m_fields.push_back({i, kind == ShapeKind::UInt || kind == ShapeKind::Int});
        }
    }
    for (const auto& member : plan.setup->members) {
        m_members.push_back(mix(hashOf(member.role), member.tier));
    }
}

std::uint64_t StateHash::operator()(const sim::World& world) const
{
    const auto sights = world.sights();
    boost::container::small_vector<std::uint64_t, 16> nodes(m_members.begin(), m_members.end());
    for (std::size_t i = 0; i < sights.size(); ++i) {
        nodes[i] = mix(nodes[i], sights[i].up ? 2 : sights[i].node != nullptr ? 1 : 0);
    }
    boost::container::small_vector<std::array<std::int64_t, mostFields>, 16> values(sights.size());
    for (std::size_t i = 0; i < sights.size(); ++i) {
        if (sights[i].node != nullptr) {
            const ScalarFields state(*sights[i].node);
            std::ranges::transform(m_fields, values[i].begin(),
                                   [&](const Field& field) { return state[field.index]; });
        }
    }
    for (std::size_t i = 0; i < sights.size(); ++i) {
        for (std::size_t field = 0; field < m_fields.size(); ++field) {
            const auto isBehind = [&](const auto& other) {
                return other[field] < values[i][field];
            };
            const auto seen = m_fields[field].isNumber ? std::ranges::count_if(values, isBehind)
                                                       : values[i][field];
            nodes[i] = mix(nodes[i], static_cast<std::uint64_t>(seen) + 1);
        }
    }
    std::uint64_t all = 0;
    for (const auto node : nodes) {
        all += mix(node, 1);
    }
    return all;
}

} // namespace lightcone::find
