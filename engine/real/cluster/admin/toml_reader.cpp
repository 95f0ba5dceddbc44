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
Located<T> placed(const toml::node& node, T value)
{
    const auto& begin = node.source().begin;
    return {std::move(value), begin.line, begin.column};
}

} // namespace

struct TomlFile::Impl
{
    std::string path;
    toml::table root;
};

struct TomlTable::Impl
{
    std::shared_ptr<const TomlFile::Impl> file;
    const toml::table* table = nullptr; ///< nullptr if the file has no such table
    std::string name; ///< the table's name for error messages, such as "[parameters]"
    std::vector<std::string> asked;

    /// Returns a TomlTable for another table of the same file.
    [[nodiscard]] TomlTable below(const toml::table* other, std::string title) const
    {
        TomlTable made;
        made.m_impl = std::make_shared<Impl>(Impl{file, other, std::move(title), {}});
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
    auto inside = std::make_shared<Impl>();
    inside->path = path;
    try {
        inside->root = toml::parse(text, std::string_view(path));
    } catch (const toml::parse_error& wrong) {
        auto message = std::string(wrong.description());
        return Error{std::move(message), path, wrong.source().begin.line,
                     wrong.source().begin.column};
    }
    TomlFile file;
    file.m_impl = std::move(inside);
    return file;
}

TomlTable TomlFile::root() const
{
    TomlTable table;
    table.m_impl = std::make_shared<TomlTable::Impl>();
    table.m_impl->file = m_impl;
    table.m_impl->table = &m_impl->root;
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
    return (std::filesystem::path(m_impl->path).parent_path() / given).string();
}

Error TomlTable::errorAt(std::size_t line, std::size_t column, std::string message) const
{
    return Error{std::move(message), m_impl->file->path, line, column};
}

Error TomlTable::error(std::string message) const
{
    if (m_impl->table == nullptr) {
        return errorAt(0, 0, std::move(message));
    }
    const auto& begin = m_impl->table->source().begin;
    return errorAt(begin.line, begin.column, std::move(message));
}

Result<std::optional<Located<std::string>>> TomlTable::text(std::string_view key)
{
    const auto* node = m_impl->find(key);
    if (node == nullptr) {
        return std::optional<Located<std::string>>();
    }
    const auto* value = node->as_string();
    if (value == nullptr) {
        return error(
            placed(*node, 0),
            fmt::format("expected a quoted string for '{}', found {}", key, nameOf(*node)));
    }
    return std::optional(placed(*node, value->get()));
}

Result<std::optional<Located<bool>>> TomlTable::flag(std::string_view key)
{
    const auto* node = m_impl->find(key);
    if (node == nullptr) {
        return std::optional<Located<bool>>();
    }
    const auto* value = node->as_boolean();
    if (value == nullptr) {
        return error(placed(*node, 0),
                     fmt::format("expected true or false for '{}', found {}", key, nameOf(*node)));
    }
    return std::optional(placed(*node, value->get()));
}

Result<std::optional<Located<std::string>>> TomlTable::scalarText(std::string_view key)
{
    const auto* node = m_impl->find(key);
    if (node == nullptr) {
        return std::optional<Located<std::string>>();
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
    return error(placed(*node, 0),
                 fmt::format("expected a single value for '{}', found {}", key, nameOf(*node)));
}

Result<TomlTable> TomlTable::table(std::string_view key)
{
    const auto* node = m_impl->find(key);
    if (node != nullptr && !node->is_table()) {
        return error(placed(*node, 0),
                     fmt::format("expected a table [{}], found {}", key, nameOf(*node)));
    }
    return m_impl->below(node != nullptr ? node->as_table() : nullptr, fmt::format("[{}]", key));
}

Result<std::vector<TomlTable>> TomlTable::tables(std::string_view key)
{
    const auto* node = m_impl->find(key);
    std::vector<TomlTable> out;
    if (node == nullptr) {
        return out;
    }
    const auto* list = node->as_array();
    if (list == nullptr || !list->is_homogeneous(toml::node_type::table)) {
        return error(placed(*node, 0),
                     fmt::format("expected tables [[{}]], found {}", key,
                                 list == nullptr ? nameOf(*node) : "something else"));
    }
    for (const auto& each : *list) {
        out.push_back(m_impl->below(each.as_table(), fmt::format("[[{}]]", key)));
    }
    return out;
}

std::vector<std::string> TomlTable::keys() const
{
    std::vector<std::string> out;
    if (m_impl->table != nullptr) {
        for (const auto& [key, node] : *m_impl->table) {
            out.emplace_back(key.str());
        }
    }
    return out;
}

Result<void> TomlTable::rejectUnknownKeys() const
{
    if (m_impl->table == nullptr) {
        return {};
    }
    for (const auto& [key, node] : *m_impl->table) {
        const auto& asked = m_impl->asked;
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
                                   m_impl->name.empty() ? "in this file" : "in " + m_impl->name,
                                   known));
    }
    return {};
}

} // namespace lightcone::real::cluster
