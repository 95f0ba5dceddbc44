#pragma once

#include "engine/faults/actions/references.h"
#include "engine/scenario/parser/binding.h"

namespace lightcone::scenario::parser {

using faults::actions::referencesIn;

/// Returns the act with each `let` name replaced by the name of its node, also in queries and
/// in requests.
Act withNamesResolved(Act, const NamedNodes&, const trace::RunInfo&);
NodeReference withNameResolved(NodeReference, const NamedNodes&, const trace::RunInfo&);

/// Parses a query in which `let` names stand for their nodes. A field or keyword takes precedence
/// over such a name, unless the query is invalid with that meaning.
Result<analysis::query::Query> queryWithNames(std::string_view text, const NamedNodes&,
                                              const trace::RunInfo&, analysis::query::Scope);

/// Returns the node that a `let` line selects; see nodeOf().
Result<NodeId> resolveLet(const Let&, const NamedNodes&, BindingContext);

} // namespace lightcone::scenario::parser
