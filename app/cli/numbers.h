#pragma once

#include "engine/core/histogram.h"

#include <boost/json/object.hpp>

#include <array>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Number formatting for the subcommands that measure.
namespace lightcone::cli {

constexpr std::array<std::pair<const char*, double>, 5> theQuantiles{
    {{"p50", 0.5}, {"p90", 0.9}, {"p99", 0.99}, {"p999", 0.999}, {"p9999", 0.9999}}};

/// Returns the summary {count, mean, least, most, p50, …}.
boost::json::object latencyJson(const Histogram& latency);

/// Returns the complete histogram as [[upTo, count], …].
boost::json::array bucketsOf(const Histogram& latency);

/// Returns a prefix for further counts, such as "3 aborted, "; empty without failures.
std::string failuresText(const std::map<std::string, std::uint64_t>& byWord);

/// Formats a size, such as "4.2 kB".
std::string bytesText(double bytes);

/// Returns the width of a text in a table, counted in characters and not in bytes.
std::size_t charactersIn(std::string_view);

/// Prints rows in columns that are as wide as their contents.
void printTable(const std::vector<std::vector<std::string>>&);

/// These format the heading and the rows of a latency table.
std::string latencyHeading();
std::string latencyRow(std::string_view name, const Histogram& latency);

} // namespace lightcone::cli
