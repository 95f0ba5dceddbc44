#pragma once

#include "engine/core/bytes.h"
#include "engine/describe/kinds.h"
#include "engine/describe/naming.h"
#include "engine/describe/shape.h"
#include "engine/describe/shared_run.h"

#include <boost/mp11/algorithm.hpp>
#include <boost/mp11/list.hpp>

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>

namespace lightcone::describe {

struct Layout;

/// Receives the parts of a value, one after the other.
class PartReader
{
public:
    virtual ~PartReader() = default;
    virtual void read(const Layout& layout, const void* part) = 0;
};

/// Fills new parts of a container. If write() returns false, the part has no value and is not
/// added.
class PartWriter
{
public:
    virtual ~PartWriter() = default;
    virtual bool write(const Layout& layout, void* part) = 0;
};

/// A run-time table that describes a C++ type: its parts, their addresses, and how to fill the
/// type. Non-template functions read the table to produce shapes, values and bytes. Templates would
/// be compiled for every described type, and would take most of the build time.
struct Layout
{
    struct Part
    {
        const char* name; ///< a member's name as written in C++; nullptr for other parts
        const Layout* layout;
    };
    struct Enumerator
    {
        const char* name;
        std::int64_t value;
    };

    static constexpr std::size_t mostMembers = 64;

    ShapeKind kind = ShapeKind::Bool;
    std::uint8_t size = 0; ///< the size of a number or an enum, in bytes
    bool isSigned = false; ///< true if an enum's underlying type is signed
    bool isPair = false; ///< true for std::pair, a record whose parts are identified by position

    const TypeText* text = nullptr; ///< typeName(*text) returns the type's name

    /// A record's members, a variant's alternatives, a container's element, or a map's key and
    /// mapped type.
    std::span<const Part> parts{};
    std::span<const Enumerator> enumerators{};
    std::span<const FieldFacet> facets{};
    std::span<const EnumeratorTone> tones{};
    Tone tone = Tone::Neutral;
    const CommandHelp* help = nullptr; ///< only for request types

    /// For a record: writes the address of each member to `out`.
    void (*places)(const void* record, const void** out) = nullptr;

    /// Accessors for a list, a set, a map, or an optional (a container of at most one element).
    std::size_t (*count)(const void* container) = nullptr;
    void (*readAll)(const void* container, PartReader& reader) = nullptr;
    void (*clear)(void* container) = nullptr;
    bool (*add)(void* container, PartWriter& writer) = nullptr;

    /// Accessors for a container that satisfies HasSharedRuns.
    void (*listRuns)(const void* container, std::vector<SharedRun>& runs) = nullptr;
    std::shared_ptr<const void> (*keepRun)(const void* container, std::size_t run) = nullptr;
    void (*readRun)(SharedRun run, PartReader& reader) = nullptr;

    /// Accessors for a variant.
    std::size_t (*index)(const void* variant) = nullptr;
    const void* (*held)(const void* variant) = nullptr;
    void* (*emplace)(void* variant, std::size_t index) = nullptr; ///< returns the new alternative

    /// The compiled codec, if the type has one. Values nested in other values do not use it.
    void (*encode)(const void* object, ByteWriter& writer) = nullptr;
    void (*decode)(void* object, ByteReader& reader) = nullptr;

    mutable std::atomic<const ShapePtr*> shape{nullptr}; ///< created on first use
};

/// A type-erased reference to a value of any described type.
struct Object
{
    const Layout* layout = nullptr;
    const void* address = nullptr;
};

/// Defined in compiled_codec.h.
template <class T>
struct CompiledCodec
{
    static void encode(const void* object, ByteWriter& writer);
    static void decode(void* object, ByteReader& reader);
};

namespace detail {

template <class T>
struct CodecTable
{
    static constexpr std::nullptr_t encode{};
    static constexpr std::nullptr_t decode{};
};

template <HasCompiledCodec T>
struct CodecTable<T> : CompiledCodec<T>
{
};

template <class T>
struct LayoutOf
{
    static constinit const Layout value;
};

template <class T>
constexpr Layout::Part partOf(const char* name = nullptr)
{
    return {name, &LayoutOf<std::remove_cv_t<T>>::value};
}

template <class T, class List>
struct MemberTable;

template <class T, template <class...> class List, class... Rows>
struct MemberTable<T, List<Rows...>>
{
    static_assert(sizeof...(Rows) <= Layout::mostMembers, "no more members than Layout has room");

    static constexpr std::array<Layout::Part, sizeof...(Rows)> parts{
        partOf<std::remove_reference_t<decltype(std::declval<T&>().*Rows::pointer)>>(
            Rows::name)...};

    static void places([[maybe_unused]] const void* record, [[maybe_unused]] const void** out)
    {
        ((*out++ = std::addressof(static_cast<const T*>(record)->*Rows::pointer)), ...);
    }
};

template <class List>
struct EnumeratorTable;

template <template <class...> class List, class... Rows>
struct EnumeratorTable<List<Rows...>>
{
    static constexpr std::array<Layout::Enumerator, sizeof...(Rows)> rows{
        Layout::Enumerator{Rows::name, static_cast<std::int64_t>(Rows::value)}...};
};

template <class T>
struct PairTable
{
    static constexpr std::array parts{partOf<typename T::first_type>("first"),
                                      partOf<typename T::second_type>("second")};

    static void places(const void* pair, const void** out)
    {
        out[0] = std::addressof(static_cast<const T*>(pair)->first);
        out[1] = std::addressof(static_cast<const T*>(pair)->second);
    }
};

template <class T>
struct VariantTable;

template <class... Ts>
struct VariantTable<std::variant<Ts...>>
{
    using Variant = std::variant<Ts...>;

    static constexpr std::array parts{partOf<Ts>()...};

    static std::size_t index(const void* variant)
    {
        return static_cast<const Variant*>(variant)->index();
    }
    static const void* held(const void* variant)
    {
        return std::visit([](const auto& held) -> const void* { return std::addressof(held); },
                          *static_cast<const Variant*>(variant));
    }
    template <std::size_t Index>
    static void* emplaceAt(Variant& variant)
    {
        return std::addressof(variant.template emplace<Index>());
    }
    static void* emplace(void* variant, std::size_t index)
    {
        return emplaceAny(*static_cast<Variant*>(variant), index, std::index_sequence_for<Ts...>{});
    }

private:
    template <std::size_t... Indices>
    static void* emplaceAny(Variant& variant, std::size_t index, std::index_sequence<Indices...>)
    {
        static constexpr std::array each{&emplaceAt<Indices>...};
        return each[index](variant);
    }
};

template <AnyOptional T>
struct OptionalTable
{
    static constexpr std::array parts{partOf<Held<T>>()};

    static std::size_t count(const void* optional)
    {
        return *static_cast<const T*>(optional) ? 1 : 0;
    }
    static void readAll(const void* optional, PartReader& reader)
    {
        if (const auto& typed = *static_cast<const T*>(optional)) {
            reader.read(*parts[0].layout, std::addressof(*typed));
        }
    }
    static bool add(void* optional, PartWriter& writer)
    {
        Held<T> held{};
        const bool filled = writer.write(*parts[0].layout, &held);
        assignHeld(*static_cast<T*>(optional), std::move(held));
        return filled;
    }
};

template <class T>
struct ElementTable
{
    // Empty elements take no bytes, so an encoded list of them could claim any length.
    static_assert(!std::is_empty_v<typename T::value_type>, "elements with content");
    static constexpr std::array parts{partOf<typename T::value_type>()};

    static std::size_t count(const void* container)
    {
        return static_cast<const T*>(container)->size();
    }
    static void readAll(const void* container, PartReader& reader)
    {
        // The element type is explicit, because a vector of bool yields proxy objects.
        for (const typename T::value_type& element : *static_cast<const T*>(container)) {
            reader.read(*parts[0].layout, std::addressof(element));
        }
    }
    static bool add(void* container, PartWriter& writer)
    {
        typename T::value_type element{};
        if (!writer.write(*parts[0].layout, std::addressof(element))) {
            return false;
        }
        fillContainer(*static_cast<T*>(container), std::move(element));
        return true;
    }
};

template <AnyMap T>
struct MapTable
{
    static constexpr std::array parts{partOf<typename T::key_type>(),
                                      partOf<typename T::mapped_type>()};

    static std::size_t count(const void* map) { return static_cast<const T*>(map)->size(); }
    static void readAll(const void* map, PartReader& reader)
    {
        for (const auto& [key, mapped] : *static_cast<const T*>(map)) {
            reader.read(*parts[0].layout, std::addressof(key));
            reader.read(*parts[1].layout, std::addressof(mapped));
        }
    }
    static bool add(void* map, PartWriter& writer)
    {
        typename T::key_type key{};
        typename T::mapped_type mapped{};
        if (!writer.write(*parts[0].layout, std::addressof(key))
            || !writer.write(*parts[1].layout, std::addressof(mapped))) {
            return false;
        }
        static_cast<T*>(map)->insert_or_assign(std::move(key), std::move(mapped));
        return true;
    }
};

template <class T>
void clearContainer(void* container)
{
    *static_cast<T*>(container) = T{};
}

template <class T>
struct RunTable
{
    static constexpr std::nullptr_t list{};
    static constexpr std::nullptr_t keep{};
    static constexpr std::nullptr_t read{};
};

template <HasSharedRuns T>
struct RunTable<T>
{
    static void list(const void* container, std::vector<SharedRun>& runs)
    {
        static_cast<const T*>(container)->listRuns(runs);
    }
    static std::shared_ptr<const void> keep(const void* container, std::size_t run)
    {
        return static_cast<const T*>(container)->keepRun(run);
    }
    static void read(SharedRun run, PartReader& reader)
    {
        using Element = typename T::value_type;
        for (const auto& element : std::span(static_cast<const Element*>(run.first), run.count)) {
            reader.read(LayoutOf<Element>::value, std::addressof(element));
        }
    }
};

template <class T, class Table>
constexpr Layout containerLayout(ShapeKind kind)
{
    return {.kind = kind,
            .text = &TextOf<T>::value,
            .parts = Table::parts,
            .count = &Table::count,
            .readAll = &Table::readAll,
            .clear = &clearContainer<T>,
            .add = &Table::add,
            .listRuns = RunTable<T>::list,
            .keepRun = RunTable<T>::keep,
            .readRun = RunTable<T>::read};
}

template <class T>
inline constexpr auto facetTable = facets(Tag<T>{});

template <class T>
inline constexpr auto toneTable = tones(Tag<T>{});

/// Returns the number, from 1, of the first row whose name is not among the described `Names`.
/// Returns 0 if all rows are valid.
template <class Names, class Rows>
constexpr std::size_t misspeltRow(const Rows& rows, std::string_view Rows::value_type::* nameOf)
{
    std::size_t number = 0;
    for (const auto& row : rows) {
        ++number;
        bool known = false;
        boost::mp11::mp_for_each<Names>(
            [&](auto each) { known = known || withoutPrefix(each.name) == row.*nameOf; });
        if (!known) {
            return number;
        }
    }
    return 0;
}

/// Fails to compile unless Row is 0. Row is a template argument so that the compiler's message
/// shows the number of the misspelt row.
template <std::size_t Row>
struct NoRowIsMisspelt
{
    static_assert(Row == 0,
                  "this row of facets() or tones(), counted from 1, names nothing that the type "
                  "describes");
    static constexpr bool value = true;
};

template <class T>
inline constexpr auto helpTable = help(Tag<T>{});

template <class T>
constexpr const CommandHelp* helpOf()
{
    if constexpr (HasHelp<T>) {
        return &helpTable<T>;
    }
    return nullptr;
}

template <class T>
constexpr std::span<const FieldFacet> facetsOf()
{
    if constexpr (HasFacets<T>) {
        static_assert(
            NoRowIsMisspelt<misspeltRow<Members<T>>(facetTable<T>, &FieldFacet::field)>::value);
        return facetTable<T>;
    }
    return {};
}

template <class T>
constexpr std::span<const EnumeratorTone> tonesOf()
{
    if constexpr (HasTones<T>) {
        using Enumerators = boost::describe::describe_enumerators<T>;
        static_assert(NoRowIsMisspelt<misspeltRow<Enumerators>(
                          toneTable<T>, &EnumeratorTone::enumerator)>::value);
        return toneTable<T>;
    }
    return {};
}

template <class T>
constexpr Tone toneOf()
{
    if constexpr (HasTone<T>) {
        return tone(Tag<T>{});
    }
    return Tone::Neutral;
}

template <class T>
constexpr Layout scalarLayout(ShapeKind kind)
{
    return {.kind = kind, .size = sizeof(T), .text = &TextOf<T>::value};
}

template <DescribedEnum T>
constexpr Layout enumLayout()
{
    return {.kind = ShapeKind::Enum,
            .size = sizeof(T),
            .isSigned = std::is_signed_v<std::underlying_type_t<T>>,
            .text = &TextOf<T>::value,
            .enumerators = EnumeratorTable<boost::describe::describe_enumerators<T>>::rows,
            .tones = tonesOf<T>()};
}

template <DescribedClass T>
constexpr Layout recordLayout()
{
    using Table = MemberTable<T, Members<T>>;
    return {.kind = ShapeKind::Record,
            .text = &TextOf<T>::value,
            .parts = Table::parts,
            .facets = facetsOf<T>(),
            .tone = toneOf<T>(),
            .help = helpOf<T>(),
            .places = &Table::places,
            .encode = CodecTable<T>::encode,
            .decode = CodecTable<T>::decode};
}

template <AnyVariant T>
constexpr Layout variantLayout()
{
    using Table = VariantTable<T>;
    return {.kind = ShapeKind::Variant,
            .text = &TextOf<T>::value,
            .parts = Table::parts,
            .index = &Table::index,
            .held = &Table::held,
            .emplace = &Table::emplace,
            .encode = CodecTable<T>::encode,
            .decode = CodecTable<T>::decode};
}

template <AnyPair T>
constexpr Layout pairLayout()
{
    using Table = PairTable<T>;
    return {.kind = ShapeKind::Record,
            .isPair = true,
            .text = &TextOf<T>::value,
            .parts = Table::parts,
            .places = &Table::places};
}

template <class T>
constexpr Layout makeLayout()
{
    if constexpr (std::same_as<T, bool>) {
        return scalarLayout<T>(ShapeKind::Bool);
    } else if constexpr (std::same_as<T, NodeId>) {
        return scalarLayout<T>(ShapeKind::Node);
    } else if constexpr (AnyId<T>) {
        return scalarLayout<T>(ShapeKind::UInt);
    } else if constexpr (std::integral<T>) {
        return scalarLayout<T>(std::is_signed_v<T> ? ShapeKind::Int : ShapeKind::UInt);
    } else if constexpr (std::floating_point<T>) {
        static_assert(sizeof(T) <= sizeof(double), "a real is written as a double");
        return scalarLayout<T>(ShapeKind::Real);
    } else if constexpr (AnyText<T>) {
        return scalarLayout<T>(ShapeKind::Text);
    } else if constexpr (std::same_as<T, Duration>) {
        return scalarLayout<T>(ShapeKind::Duration);
    } else if constexpr (std::same_as<T, Instant>) {
        return scalarLayout<T>(ShapeKind::Instant);
    } else if constexpr (std::same_as<T, RequestId>) {
        return scalarLayout<T>(ShapeKind::Request);
    } else if constexpr (DescribedEnum<T>) {
        return enumLayout<T>();
    } else if constexpr (AnyVariant<T>) {
        return variantLayout<T>();
    } else if constexpr (AnyOptional<T>) {
        return containerLayout<T, OptionalTable<T>>(ShapeKind::Optional);
    } else if constexpr (AnyPair<T>) {
        return pairLayout<T>();
    } else if constexpr (DescribedClass<T>) {
        return recordLayout<T>();
    } else if constexpr (AnyMap<T>) {
        return containerLayout<T, MapTable<T>>(ShapeKind::Map);
    } else if constexpr (AnySet<T>) {
        return containerLayout<T, ElementTable<T>>(ShapeKind::Set);
    } else {
        static_assert(AnyList<T>,
                      "this type is not described: list its members with BOOST_DESCRIBE_STRUCT");
        return containerLayout<T, ElementTable<T>>(ShapeKind::List);
    }
}

template <class T>
constinit const Layout LayoutOf<T>::value = makeLayout<T>();

} // namespace detail

template <class T>
const Layout& layoutOf()
{
    return detail::LayoutOf<T>::value;
}

} // namespace lightcone::describe
