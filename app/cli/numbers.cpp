#include "app/cli/numbers.h"

#include "engine/analysis/requests/failure_label.h"
#include "engine/describe/printable.h"
#include "engine/trace/duration_text.h"

#include <boost/json/array.hpp>

#include <algorithm>
#include <fmt/format.h>
#include <iostream>

namespace lightcone::cli {

boost::json::object latencyJson(const Histogram& latency)
{
    boost::json::object row{{"count", latency.count()},
                            {"mean", latency.mean().count()},
                            {"least", latency.least().count()},
                            {"most", latency.most().count()}};
    for (const auto& [name, share] : theQuantiles) {
        row[name] = latency.quantile(share).count();
    }
    return row;
}

boost::json::array bucketsOf(const Histogram& latency)
{
    boost::json::array buckets;
    for (const auto& bucket : latency.buckets()) {
        buckets.push_back(boost::json::array{bucket.upTo.count(), bucket.count});
    }
    return buckets;
}

std::string failuresText(const std::map<std::string, std::uint64_t>& byWord)
{
    std::string text;
    for (const auto& [word, count] : byWord) {
        text += fmt::format("{} {}, ", count,
                            describe::printableLine(analysis::requests::failureLabel(word)));
    }
    return text;
}

std::string bytesText(double bytes)
{
    return bytes < 1e4 ? fmt::format("{:.4g} B", bytes)
        : bytes < 1e7  ? fmt::format("{:.4g} kB", bytes / 1e3)
        : bytes < 1e10 ? fmt::format("{:.4g} MB", bytes / 1e6)
                       : fmt::format("{:.4g} GB", bytes / 1e9);
}

std::size_t charactersIn(std::string_view text)
{
    return static_cast<std::size_t>(
        std::ranges::count_if(text, [](unsigned char c) { return (c & 0xC0U) != 0x80U; }));
}

void printTable(const std::vector<std::vector<std::string>>& table)
{
    std::vector<std::size_t> widths;
    for (const auto& row : table) {
        widths.resize(std::max(widths.size(), row.size()));
        for (std::size_t i = 0; i < row.size(); ++i) {
            widths[i] = std::max(widths[i], charactersIn(row[i]));
        }
    }
    for (const auto& row : table) {
        std::string line;
        for (std::size_t i = 0; i < row.size(); ++i) {
            const auto characters = charactersIn(row[i]);
            line += row[i] + std::string(i + 1 < row.size() ? widths[i] - characters + 2 : 0, ' ');
        }
        std::cout << line << '\n';
    }
}

std::string latencyHeading()
{
    return fmt::format("  {:<12}{:>10}{:>10}{:>10}{:>10}{:>10}{:>10}{:>10}{:>10}\n", "latency",
                       "count", "mean", "p50", "p90", "p99", "p99.9", "p99.99", "max");
}

std::string latencyRow(std::string_view name, const Histogram& latency)
{
    auto row = fmt::format("  {:<12}{:>10}{:>10}", name, latency.count(),
                           trace::durationText(latency.mean()));
    for (const auto& [ignored, share] : theQuantiles) {
        row += fmt::format("{:>10}", trace::durationText(latency.quantile(share)));
    }
    return row + fmt::format("{:>10}\n", trace::durationText(latency.most()));
}

} // namespace lightcone::cli
