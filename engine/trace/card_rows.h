#pragma once

#include "engine/node/pictures.h"

#include <algorithm>
#include <string_view>

namespace lightcone::trace {

/// Returns the field path that the row gives for `meaning`; empty if the row has no such field.
/// `Row` is a node::EpisodeCard or a node::StallCard.
template <class Row>
std::string_view fieldPathOf(const Row& row, std::string_view meaning)
{
    const auto found = std::ranges::find(row.fields, meaning, &node::FieldCard::meaning);
    return found != row.fields.end() ? std::string_view(found->path) : std::string_view();
}

} // namespace lightcone::trace
