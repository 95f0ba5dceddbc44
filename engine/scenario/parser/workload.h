#pragma once

#include "engine/core/error.h"
#include "engine/describe/text.h"
#include "engine/node/workload.h"

#include <string>
#include <string_view>
#include <vector>

/// Parsers for workload settings, shared by scenarios and the command line.
namespace lightcone::scenario::parser {

/// Parses a request mix such as "put:1 get:3", separated by blanks or commas. A request's name
/// stands for the card's sample; braces enclose a full request: "{transfer a b 5}:1", whose amounts
/// are kept. The default weight is 1. An error has no source position.
Result<std::vector<node::RequestShare>> parseMix(std::string_view, const node::Protocol&,
                                                 const describe::NodeNames&);

/// Returns the words of each request that a mix has in braces. The results point into the mix.
std::vector<std::string_view> writtenRequestsIn(std::string_view mix);

/// Returns a mix of only the card's first request, or an error if the card has no request. The
/// request's sample can name something that a cluster lacks, such as a saga. If the card has the
/// request's bare name as an example, the mix takes that example unless `setup` accepts the sample.
/// `setup` is nullptr if the cluster's parameters are unknown.
Result<std::vector<node::RequestShare>> plainMix(const node::Protocol&, const describe::NodeNames&,
                                                 const node::SetupPtr& setup);

/// Parses a key distribution: "uniform", "zipf 0.99" or "hot 10% 90%".
Result<node::KeyChoice> parseKeyChoice(std::string_view);

/// Parses "200/s" or "200" as operations per second. "max" is an error.
Result<double> parseRate(std::string_view);

} // namespace lightcone::scenario::parser
