// A click must open the room that the user aimed at, so new messages do not reorder the list under the pointer.
import { useRef } from "preact/hooks";
import { state, update } from "../model/state";
import type { Room } from "../protocol";

/** How long after its last move the pointer keeps the rows in place. */
const pointerRestMs = 5000;

interface Steady {
  rooms: Room[];
  onPointerMove: () => void;
  onPointerLeave: () => void;
}

/** Returns the rooms in the order to show, and the handlers for the list. While the order is kept, new rooms come last. */
export function useSteadyRooms(): Steady {
  const kept = useRef<string[] | undefined>(undefined);
  const timer = useRef(0);
  const order = kept.current;
  const placeOf = (room: Room) => (order?.includes(room.id) ? order.indexOf(room.id) : state.rooms.length);
  const rooms = [...state.rooms].sort((a, b) => placeOf(a) - placeOf(b));
  const onPointerLeave = () => {
    kept.current = undefined;
    update();
  };
  const onPointerMove = () => {
    kept.current = rooms.map((room) => room.id);
    clearTimeout(timer.current);
    timer.current = setTimeout(onPointerLeave, pointerRestMs);
  };
  return { rooms, onPointerMove, onPointerLeave };
}
