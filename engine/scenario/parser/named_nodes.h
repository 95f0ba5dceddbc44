#pragma once

#include "engine/scenario/parser/binding.h"

namespace lightcone::scenario::parser {

/// Each place in an act where it names a node, in the order of its text.
std::vector<NodeReference*> referencesIn(Act&);

/// With each of these names replaced, also in queries.
Act withNamesResolved(Act, const NamedNodes&, const trace::RunInfo&);
NodeReference withNameResolved(NodeReference, const NamedNodes&, const trace::RunInfo&);

/// Reads a query in which these names stand for their nodes. A field or another word of the
/// language wins over a name, and so does any meaning that the query has without the names.
Result<analysis::query::Query> queryWithNames(std::string_view text, const NamedNodes&,
                                              const trace::RunInfo&, analysis::query::Scope);

/// The node that a `let` line means; see nodeOf().
Result<NodeId> resolveLet(const Let&, const NamedNodes&, BindingContext);

} // namespace lightcone::scenario::parser
