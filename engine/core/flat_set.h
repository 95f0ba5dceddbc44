#pragma once

#include <boost/container/flat_set.hpp>

#include <initializer_list>

namespace lightcone {

/// A small sorted set in contiguous memory. Unlike boost::container::flat_set, FlatSet inserts the
/// elements of a range one by one. Boost's range insertion instantiates a sort and a merge for
/// large ranges, which take longer to compile than a protocol's own code.
template <class T>
class FlatSet : public boost::container::flat_set<T>
{
    using Base = boost::container::flat_set<T>;

public:
    using typename Base::const_iterator;

    FlatSet() = default;
    FlatSet(std::initializer_list<T> elements) { insert(elements.begin(), elements.end()); }
    template <class Iterator>
    FlatSet(Iterator first, Iterator last)
    {
        insert(first, last);
    }

    FlatSet& operator=(std::initializer_list<T> elements)
    {
        this->clear();
        insert(elements.begin(), elements.end());
        return *this;
    }

    using Base::insert;
    template <class Iterator>
    void insert(Iterator first, Iterator last)
    {
        for (; first != last; ++first) {
            Base::insert(this->end(), *first);
        }
    }
    void insert(std::initializer_list<T> elements) { insert(elements.begin(), elements.end()); }
};

} // namespace lightcone
