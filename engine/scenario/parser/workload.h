#pragma once

#include "engine/core/error.h"
#include "engine/describe/text.h"
#include "engine/node/workload.h"

#include <string>
#include <string_view>
#include <vector>

/// The text of a workload, for scenarios and for the command line.
namespace lightcone::scenario::parser {

/// Parses "put:1 get:3", with blanks or commas. A name of a request stands for the card's sample;
/// braces contain a request's words: "{cas x 1 2}:1". The default weight is 1. The error has no
/// position.
Result<std::vector<node::RequestShare>> parseMix(std::string_view, const node::Protocol&,
                                                 const describe::NodeNames&);

/// A mix of only the card's first request; an error when the card has none.
Result<std::vector<node::RequestShare>> plainMix(const node::Protocol&, const describe::NodeNames&);

/// "uniform", "zipf 0.99", "hot 10% 90%".
Result<node::KeyChoice> parseKeyChoice(std::string_view);

/// Parses "200/s" or "200" as operations per second. "max" is an error.
Result<double> parseRate(std::string_view);

} // namespace lightcone::scenario::parser
