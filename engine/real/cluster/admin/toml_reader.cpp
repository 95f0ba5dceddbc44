#include "engine/real/cluster/admin/toml_reader.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <iterator>
#include <sstream>
#include <toml++/toml.h>

namespace lightcone::real::cluster {

namespace {

constexpr std::size_t maxFileBytes = std::size_t{1} << 20;

std::string_view nameOf(const toml::node& node)
{
    switch (node.type()) {
    case toml::node_type::table:
        return "a table";
    case toml::node_type::array:
        return "an array";
    case toml::node_type::string:
        return "a string";
    case toml::node_type::integer:
    case toml::node_type::floating_point:
        return "a number";
    case toml::node_type::boolean:
        return "true or false";
    default:
        return "a date";
    }
}

template <class T>
Placed<T> placed(const toml::node& node, T value)
{
    const auto& begin = node.source().begin;
    return {std::move(value), begin.line, begin.column};
}

} // namespace

struct TomlFile::Inside
{
    std::string path;
    toml::table root;
};

struct TomlTable::Inside
{
    std::shared_ptr<const TomlFile::Inside> file;
    const toml::table* table = nullptr; ///< nullptr: the table is missing
    std::string name; ///< its name in the file, for errors: "[parameters]"
    std::vector<std::string> asked;

    /// Another table of the same file.
    [[nodiscard]] TomlTable below(const toml::table* other, std::string title) const
    {
        TomlTable made;
        made.m_inside = std::make_shared<Inside>(Inside{file, other, std::move(title), {}});
        return made;
    }

    const toml::node* find(std::string_view key)
    {
        asked.emplace_back(key);
        return table == nullptr ? nullptr : table->get(key);
    }
};

Result<TomlFile> TomlFile::read(const std::string& path)
{
    std::ifstream in(path, std::ios::binary);
    if (!in) {
        return Error{"cannot read the file", path};
    }
    std::string text(maxFileBytes + 1, '\0');
    in.read(text.data(), static_cast<std::streamsize>(text.size()));
    text.resize(static_cast<std::size_t>(in.gcount()));
    if (text.size() > maxFileBytes) {
        return Error{"expected a file of at most 1 MiB", path};
    }
    return parse(text, path);
}

Result<TomlFile> TomlFile::parse(std::string_view text, const std::string& path)
{
    auto inside = std::make_shared<Inside>();
    inside->path = path;
    try {
        inside->root = toml::parse(text, std::string_view(path));
    } catch (const toml::parse_error& wrong) {
        auto message = std::string(wrong.description());
        return Error{std::move(message), path, wrong.source().begin.line,
                     wrong.source().begin.column};
    }
    TomlFile file;
    file.m_inside = std::move(inside);
    return file;
}

TomlTable TomlFile::root() const
{
    TomlTable table;
    table.m_inside = std::make_shared<TomlTable::Inside>();
    table.m_inside->file = m_inside;
    table.m_inside->table = &m_inside->root;
    return table;
}

std::string TomlFile::pathOf(const std::string& relative) const
{
    const std::filesystem::path given(relative);
    if (relative.empty() || given.is_absolute()) {
        return relative;
    }
    const auto* home = std::getenv("HOME"); // NOLINT(concurrency-mt-unsafe): nothing sets it
    if (home != nullptr && *given.begin() == "~") {
        return std::string(home) + relative.substr(1);
    }
    return (std::filesystem::path(m_inside->path).parent_path() / given).string();
}

Error TomlTable::errorAt(std::size_t line, std::size_t column, std::string message) const
{
    return Error{std::move(message), m_inside->file->path, line, column};
}

Error TomlTable::wrong(std::string message) const
{
    if (m_inside->table == nullptr) {
        return errorAt(0, 0, std::move(message));
    }
    const auto& begin = m_inside->table->source().begin;
    return errorAt(begin.line, begin.column, std::move(message));
}

Result<std::optional<Placed<std::string>>> TomlTable::text(std::string_view key)
{
    const auto* node = m_inside->find(key);
    if (node == nullptr) {
        return std::optional<Placed<std::string>>();
    }
    const auto* value = node->as_string();
    if (value == nullptr) {
        return wrong(
            placed(*node, 0),
            fmt::format("expected a quoted string for '{}', found {}", key, nameOf(*node)));
    }
    return std::optional(placed(*node, value->get()));
}

Result<std::optional<Placed<bool>>> TomlTable::flag(std::string_view key)
{
    const auto* node = m_inside->find(key);
    if (node == nullptr) {
        return std::optional<Placed<bool>>();
    }
    const auto* value = node->as_boolean();
    if (value == nullptr) {
        return wrong(placed(*node, 0),
                     fmt::format("expected true or false for '{}', found {}", key, nameOf(*node)));
    }
    return std::optional(placed(*node, value->get()));
}

Result<std::optional<Placed<std::string>>> TomlTable::word(std::string_view key)
{
    const auto* node = m_inside->find(key);
    if (node == nullptr) {
        return std::optional<Placed<std::string>>();
    }
    if (const auto* value = node->as_string()) {
        return std::optional(placed(*node, value->get()));
    }
    if (const auto* value = node->as_integer()) {
        return std::optional(placed(*node, std::to_string(value->get())));
    }
    if (const auto* value = node->as_floating_point()) {
        return std::optional(placed(*node, fmt::format("{}", value->get())));
    }
    if (const auto* value = node->as_boolean()) {
        return std::optional(placed(*node, std::string(value->get() ? "true" : "false")));
    }
    return wrong(placed(*node, 0),
                 fmt::format("expected a single value for '{}', found {}", key, nameOf(*node)));
}

Result<TomlTable> TomlTable::table(std::string_view key)
{
    const auto* node = m_inside->find(key);
    if (node != nullptr && !node->is_table()) {
        return wrong(placed(*node, 0),
                     fmt::format("expected a table [{}], found {}", key, nameOf(*node)));
    }
    return m_inside->below(node != nullptr ? node->as_table() : nullptr, fmt::format("[{}]", key));
}

Result<std::vector<TomlTable>> TomlTable::tables(std::string_view key)
{
    const auto* node = m_inside->find(key);
    std::vector<TomlTable> out;
    if (node == nullptr) {
        return out;
    }
    const auto* list = node->as_array();
    if (list == nullptr || !list->is_homogeneous(toml::node_type::table)) {
        return wrong(placed(*node, 0),
                     fmt::format("expected tables [[{}]], found {}", key,
                                 list == nullptr ? nameOf(*node) : "something else"));
    }
    for (const auto& each : *list) {
        out.push_back(m_inside->below(each.as_table(), fmt::format("[[{}]]", key)));
    }
    return out;
}

std::vector<std::string> TomlTable::keys() const
{
    std::vector<std::string> out;
    if (m_inside->table != nullptr) {
        for (const auto& [key, node] : *m_inside->table) {
            out.emplace_back(key.str());
        }
    }
    return out;
}

Result<void> TomlTable::finish() const
{
    if (m_inside->table == nullptr) {
        return {};
    }
    for (const auto& [key, node] : *m_inside->table) {
        const auto& asked = m_inside->asked;
        if (std::find(asked.begin(), asked.end(), key.str()) != asked.end()) {
            continue;
        }
        std::string known;
        for (const auto& each : asked) {
            known += (known.empty() ? "" : ", ") + each;
        }
        const auto& begin = key.source().begin;
        return errorAt(begin.line, begin.column,
                       fmt::format("unknown key '{}' {}: expected one of {}", key.str(),
                                   m_inside->name.empty() ? "in this file" : "in " + m_inside->name,
                                   known));
    }
    return {};
}

} // namespace lightcone::real::cluster
