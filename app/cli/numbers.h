#pragma once

#include "engine/core/histogram.h"

#include <boost/json/object.hpp>

#include <array>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// How the verbs that measure print numbers.
namespace lightcone::cli {

constexpr std::array<std::pair<const char*, double>, 5> theQuantiles{
    {{"p50", 0.5}, {"p90", 0.9}, {"p99", 0.99}, {"p999", 0.999}, {"p9999", 0.9999}}};

/// {count, mean, least, most, p50, …}
boost::json::object latencyJson(const Histogram& latency);

/// [[upTo, count], …]: the complete histogram.
boost::json::array bucketsOf(const Histogram& latency);

/// "3 aborted, ", to stand before further counts; empty without failures.
std::string failuresText(const std::map<std::string, std::uint64_t>& byWord);

/// "4.2 kB"
std::string bytesText(double bytes);

/// The width of a text in a table: its characters, not its bytes.
std::size_t charactersIn(std::string_view);

/// Column widths follow the contents.
void printTable(const std::vector<std::vector<std::string>>&);

/// The heading and the rows of a latency table.
std::string latencyHeading();
std::string latencyRow(std::string_view name, const Histogram& latency);

} // namespace lightcone::cli
