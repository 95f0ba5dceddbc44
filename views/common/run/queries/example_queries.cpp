#include "views/common/run/queries/example_queries.h"

#include "views/common/theme/text.h"

#include <algorithm>

namespace lightcone::common::run {

ExampleQueries::ExampleQueries(const trace::RunInfo& about)
{
    if (about.members.empty()) {
        return;
    }
    const auto some = q(about.members.front().name);
    event += QStringLiteral(" and to == ") + some;
    either = QStringLiteral("node == %1 or peer == %1").arg(some);
    node = some + QStringLiteral(".up");
    const auto& state = about.card.state;
    const auto place = state ? state->fieldWith(describe::Facet::Role) : std::nullopt;
    if (!place || state->fields[*place].shape->enumerators.empty()) {
        return;
    }
    // Use the role that users most likely query: the leader, the primary or the coordinator.
    const auto& roles = state->fields[*place].shape->enumerators;
    const auto strong =
        std::ranges::find(roles, describe::Tone::Strong, &describe::EnumeratorShape::tone);
    const auto role = QStringLiteral("%1 == %2")
                          .arg(q(state->fields[*place].name),
                               q((strong != roles.end() ? *strong : roles.front()).name));
    node = some + QLatin1Char('.') + role;
    count = QStringLiteral("count(%1 and up) == 1").arg(role);
}

} // namespace lightcone::common::run
