// A replicated service on hashicorp/raft and BoltDB, for `cargo xtask bench --only services`.
//
// It uses the library's defaults, with a log cache in front of BoltDB as in Consul and Nomad.
package main

import (
	"bufio"
	"encoding/binary"
	"io"
	"log"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb"
)

// count is the state machine: the number of applied commands.
type count uint64

func (c *count) Apply(*raft.Log) interface{} {
	*c++
	return uint64(*c)
}

func (c *count) Snapshot() (raft.FSMSnapshot, error) {
	copied := *c
	return &copied, nil
}

func (c *count) Restore(from io.ReadCloser) error {
	defer from.Close()
	return binary.Read(from, binary.LittleEndian, c)
}

func (c *count) Persist(to raft.SnapshotSink) error {
	if err := binary.Write(to, binary.LittleEndian, uint64(*c)); err != nil {
		to.Cancel()
		return err
	}
	return to.Close()
}

func (c *count) Release() {}

// Arguments: the data folder, the position of this server, then "address for servers,address for clients" for each
// server.
func main() {
	if len(os.Args) < 4 {
		log.Fatal("usage: service-hashicorp FOLDER POSITION SERVER…")
	}
	folder, servers := os.Args[1], os.Args[3:]
	position, err := strconv.Atoi(os.Args[2])
	check(err)
	// The benchmark holds the other end of stdin, so no server survives it.
	go func() {
		io.Copy(io.Discard, os.Stdin)
		os.Exit(0)
	}()

	config := raft.DefaultConfig()
	config.LocalID = raft.ServerID(os.Args[2])
	config.LogLevel = "WARN"
	check(os.MkdirAll(folder, 0o755))
	store, err := raftboltdb.NewBoltStore(filepath.Join(folder, "raft.db"))
	check(err)
	logs, err := raft.NewLogCache(512, store)
	check(err)
	snapshots, err := raft.NewFileSnapshotStore(folder, 2, os.Stderr)
	check(err)
	address := strings.Split(servers[position], ",")
	transport, err := raft.NewTCPTransport(address[0], nil, 3, 10*time.Second, os.Stderr)
	check(err)
	node, err := raft.NewRaft(config, new(count), logs, store, snapshots, transport)
	check(err)
	if position == 0 {
		var members []raft.Server
		for id, server := range servers {
			address := raft.ServerAddress(strings.Split(server, ",")[0])
			members = append(members, raft.Server{ID: raft.ServerID(strconv.Itoa(id)), Address: address})
		}
		check(node.BootstrapCluster(raft.Configuration{Servers: members}).Error())
	}

	clients, err := net.Listen("tcp", address[1])
	check(err)
	for {
		client, err := clients.Accept()
		check(err)
		go answer(client, node)
	}
}

// answer applies the commands of one client. The Rust package raftarium-bench-services has the protocol.
func answer(client net.Conn, node *raft.Raft) {
	defer client.Close()
	from := bufio.NewReader(client)
	for {
		var length uint32
		if binary.Read(from, binary.LittleEndian, &length) != nil {
			return
		}
		command := make([]byte, length)
		if _, err := io.ReadFull(from, command); err != nil {
			return
		}
		var done bool
		switch length {
		case 0:
			done = node.State() == raft.Leader
		case 1:
			// A program would now read its counter from memory, like Consul in its mode "consistent".
			done = node.VerifyLeader().Error() == nil
		default:
			done = node.Apply(command, 0).Error() == nil
		}
		answer := []byte{0}
		if done {
			answer[0] = 1
		}
		if _, err := client.Write(answer); err != nil {
			return
		}
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
